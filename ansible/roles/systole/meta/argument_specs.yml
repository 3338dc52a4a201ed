---
argument_specs:
  main:
    short_description: Install Systole, set a cluster up, add nodes and apply a configuration
    options:
      systole_cluster_name:
        type: str
        required: true
        description: The name of the cluster. A host of another cluster is refused.
      systole_hosts:
        type: list
        elements: str
        default: []
        description: The hosts of the inventory that form the cluster. By default those of the play.
      systole_node_name:
        type: str
        default: ""
        description: The name of this host in the cluster. By default the machine's host name.
      systole_addresses:
        type: list
        elements: str
        description: The addresses of this host, one per link. By default ansible_host.
      systole_token:
        type: int
        default: 1000
        description: After how many milliseconds a node is lost. It applies only to a new cluster.
      systole_package_files:
        type: list
        elements: str
        default: []
        description: Packages on the control machine. Without Systole's it comes from a repository.
      systole_packages:
        type: list
        elements: str
        default: []
        description: Names of more packages, such as the agents.
      systole_write_hosts:
        type: bool
        default: true
        description: Add the nodes whose names do not resolve to /etc/hosts.
      systole_start_stopped:
        type: bool
        default: true
        description: Start members of the cluster that are stopped.
      systole_configuration:
        type: str
        default: ""
        no_log: true
        description: The text for 'systole apply', as XML or commands. If it is empty, nothing is applied.
      systole_configuration_adds:
        type: bool
        default: false
        description: Only add the configuration. Otherwise whatever it lacks is removed.
      systole_allow_interruption:
        type: bool
        default: false
        description: Apply the configuration also if that stops, moves or restarts a running service.
      systole_timeout:
        type: int
        default: 600
        description: How many seconds each wait for the cluster may take.
