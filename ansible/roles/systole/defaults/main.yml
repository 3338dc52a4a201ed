---
# meta/argument_specs.yml describes the variables.
systole_hosts: []
systole_node_name: ""
systole_addresses: ["{{ ansible_host | default(inventory_hostname) }}"]
systole_token: 1000
systole_package_files: []
systole_packages: []
systole_write_hosts: true
systole_start_stopped: true
systole_configuration: ""
systole_configuration_adds: false
systole_allow_interruption: false
systole_timeout: 600
