---
- name: Survey the machine
  systole_survey:
    node_name: "{{ systole_node_name }}"
    addresses: "{{ systole_addresses }}"
    package_files: "{{ systole_package_files }}"
    packages: "{{ systole_packages }}"
  register: systole_surveyed

# Each host needs the surveys of all. A host that has dropped out may have one of an earlier play.
- name: Make a plan
  ansible.builtin.set_fact:
    systole_plan: "{{ dict(ansible_play_batch | zip(surveys)) | systole_plan(wishes) }}"
  vars:
    surveys: "{{ ansible_play_batch | map('extract', hostvars, 'systole_surveyed') | list }}"
    wishes:
      cluster: "{{ systole_cluster_name }}"
      hosts: "{{ systole_hosts or ansible_play_hosts_all }}"
      all_named: "{{ systole_hosts | length > 0 or ansible_limit is not defined }}"
      start_stopped: "{{ systole_start_stopped | bool }}"
      forks: "{{ ansible_forks }}"

- name: Refuse an unsafe or impossible plan
  ansible.builtin.fail:
    msg: "{{ systole_plan.refusal }}"
  when: systole_plan.refusal | length > 0
