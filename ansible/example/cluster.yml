---
- name: A cluster with a floating address
  hosts: shop
  become: true
  gather_facts: false
  roles:
    - role: systole
  vars:
    systole_cluster_name: shop
    systole_hosts: "{{ groups.shop }}"
    systole_package_files: "{{ query('fileglob', 'systole_*.deb') }}"
    systole_packages: [resource-agents, fence-agents, ipmitool]
    systole_configuration: "{{ lookup('template', 'cluster.j2') }}"
