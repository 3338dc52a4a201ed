---
galaxy_info:
  role_name: systole
  namespace: systole
  author: The Systole authors
  description: Installs Systole, sets a cluster up, adds nodes and applies a configuration
  license: Apache-2.0
  min_ansible_version: "2.14"
  platforms:
    - name: Debian
      versions: [all]
dependencies: []
