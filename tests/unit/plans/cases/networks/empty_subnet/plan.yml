---
error: 'networks[0] (back).subnets[0].subnet: '''' is not valid. Use a subnet such as 10.20.1.0/24.'
