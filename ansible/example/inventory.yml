---
shop:
  hosts:
    node1: {ansible_host: 192.0.2.11, power_switch: 192.0.2.21}
    node2: {ansible_host: 192.0.2.12, power_switch: 192.0.2.22}
    node3: {ansible_host: 192.0.2.13, power_switch: 192.0.2.23}
