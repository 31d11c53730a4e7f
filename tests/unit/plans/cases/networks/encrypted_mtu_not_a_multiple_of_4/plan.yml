---
error: 'networks[0] (back).mtu: 1375 is not valid. Use a multiple of 4 on an encrypted network, such as 1348.'
