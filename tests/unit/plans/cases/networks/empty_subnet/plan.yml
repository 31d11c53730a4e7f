---
error: 'networks[0] (back).subnets: '''' is not valid. Use a subnet such as 10.20.1.0/24.'
