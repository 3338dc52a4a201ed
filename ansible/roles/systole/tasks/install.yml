---
- name: Install
  when: systole_surveyed.install | length > 0
  vars:
    folder: /var/cache/systole-ansible
  block:
    - name: Copy the package files
      ansible.builtin.copy:
        src: "{{ item }}"
        dest: "{{ folder }}/"
        mode: "0644"
        directory_mode: "0755"
      loop: "{{ systole_surveyed.missing_files }}"
      diff: false

    - name: Install {{ systole_surveyed.missing | join(', ') }}
      systole_command:
        command: "{{ item }}"
        directory: "{{ folder if systole_surveyed.missing_files else '/' }}"
        environment:
          DEBIAN_FRONTEND: noninteractive
      loop: "{{ systole_surveyed.install }}"
  always:
    - name: Remove the copies
      ansible.builtin.file:
        path: "{{ folder }}"
        state: absent

# Only Systole can read the files that a machine had before.
- name: Survey the machine again
  ansible.builtin.include_tasks: plan.yml
  when: not ansible_check_mode

- name: Refuse packages that would be installed in each run
  ansible.builtin.fail:
    msg: >-
      No installed package has or provides the name {{ systole_surveyed.missing | join(', ') }}.
      The name of a package file must begin with the name of its package.
  when: not ansible_check_mode and systole_surveyed.missing | length > 0
