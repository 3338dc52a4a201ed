---
- name: Look the nodes up
  ansible.builtin.command:
    argv: [getent, hosts, "{{ item.name }}"]
  loop: "{{ systole_plan.names }}"
  loop_control:
    label: "{{ item.name }}"
  register: systole_lookups
  check_mode: false
  changed_when: false
  failed_when: systole_lookups.rc not in [0, 2]

- name: Add the unknown nodes to /etc/hosts
  ansible.builtin.lineinfile:
    path: /etc/hosts
    line: "{{ item.address }} {{ item.name }}"
  loop: "{{ systole_lookups.results | selectattr('rc', 'eq', 2) | map(attribute='item') | list }}"
  loop_control:
    label: "{{ item.name }}"
  register: systole_new_names
