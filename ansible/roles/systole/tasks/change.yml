---
# These tasks run on one node. In check mode it can only be asked if it runs already.
- name: Report what the role leaves as it is
  systole_command:
    warnings: "{{ systole_plan.warnings }}"
  when: systole_plan.warnings | length > 0

- name: Wait for the nodes that were started
  systole_await:
    nodes: "{{ systole_plan.await_nodes }}"
    timeout: "{{ systole_timeout }}"
  when: systole_plan.await_nodes | length > 0 and not ansible_check_mode

- name: Add the new nodes
  systole_command:
    command: [systole, node, add, "{{ item.place }}", --timeout, "{{ systole_timeout }}"]
    dry_run: "{{ item.can_be_asked and not systole_new_names.changed | default(false) }}"
    warns: true
  loop: "{{ systole_plan.add }}"
  loop_control:
    label: "{{ item.place }}"

- name: Apply the configuration
  systole_command:
    command: "{{ apply + ['--yes'] + guard + wait }}"
    unless: "{{ apply + ['--check'] if askable else omit }}"
    input: "{{ systole_configuration | b64encode }}"
    dry_run: "{{ askable }}"
    warns: true
  vars:
    apply: "{{ ['systole', 'apply', 'INPUT'] + (['--add'] if systole_configuration_adds | bool else []) }}"
    guard: "{{ [] if systole_allow_interruption | bool else ['--no-restart'] }}"
    wait: "{{ [] if ansible_check_mode else ['--wait', '--timeout', systole_timeout | string] }}"
    askable: "{{ systole_surveyed.running or not ansible_check_mode }}"
  when: systole_configuration | trim | length > 0
