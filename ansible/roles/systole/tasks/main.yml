---
# filter_plugins/systole_plan.py decides, from the surveys of all hosts. The tasks only carry its plan out.
- name: Survey the machine and make a plan
  ansible.builtin.import_tasks: plan.yml

- name: Install the missing packages
  ansible.builtin.include_tasks: install.yml
  when: systole_plan.install

- name: Add the unknown nodes to /etc/hosts
  ansible.builtin.include_tasks: names.yml
  when: systole_write_hosts | bool and (systole_plan.set_up or systole_plan.add) | length > 0

- name: Set a new cluster up
  ansible.builtin.include_tasks: set_up.yml
  when: systole_plan.set_up | length > 0

- name: Start the node, now and at each boot
  systole_command:
    command: [systole, cluster, start]
  when: inventory_hostname in systole_plan.start

- name: Change the running cluster
  ansible.builtin.include_tasks: change.yml
  when: inventory_hostname == systole_plan.leader
