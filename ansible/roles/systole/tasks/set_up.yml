---
- name: Set up all nodes, or start none
  any_errors_fatal: true
  vars:
    first: "{{ systole_plan.set_up[0] }}"
    setup: >-
      {{ ['systole', 'cluster', 'setup', '--name', systole_cluster_name, '--nodes', systole_plan.nodes,
          '--self', systole_surveyed.name, '--token', systole_token | string] }}
  block:
    - name: Write the files of the first node, with a new key
      systole_command:
        command: "{{ setup }}"
        dry_run: "{{ systole_surveyed.installed }}"
      when: inventory_hostname == first

    - name: Read the key
      ansible.builtin.slurp:
        src: /etc/corosync/authkey
      register: systole_key
      no_log: true
      when: inventory_hostname == first and not ansible_check_mode

    - name: Write the files of the other nodes
      systole_command:
        command: "{{ setup if ansible_check_mode else setup + ['--key', 'INPUT'] }}"
        input: "{{ omit if ansible_check_mode else hostvars[first].systole_key.content }}"
        dry_run: "{{ systole_surveyed.installed }}"
      when: inventory_hostname != first
