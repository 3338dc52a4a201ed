package io.systole.cib.options;

import static io.systole.cib.options.OptionBuilder.choice;
import static io.systole.cib.options.OptionBuilder.flag;
import static io.systole.cib.options.OptionBuilder.number;
import static io.systole.cib.options.OptionBuilder.score;
import static io.systole.cib.options.OptionBuilder.share;
import static io.systole.cib.options.OptionBuilder.text;
import static io.systole.cib.options.OptionBuilder.time;
import static io.systole.cib.options.OptionBuilder.zone;

/** The options of {@code crm_config} (Pacemaker Explained, "Cluster-Wide Options"). */
public enum ClusterOption implements CibOption {
  CLUSTER_NAME(
      text("cluster-name", "")
          .means(
              "The name of the cluster. Rules see it as the node attribute #cluster-name."
                  + " Some agents use it to distinguish clusters.")),
  DC_VERSION(
      text("dc-version", "")
          .means("The software version of the DC, for information. The cluster sets it.")),
  CLUSTER_INFRASTRUCTURE(
      text("cluster-infrastructure", "corosync")
          .means(
              "The engine that carries the cluster's messages, for information. The cluster"
                  + " sets it.")),
  HAVE_WATCHDOG(
      flag("have-watchdog", false)
          .means(
              "Whether nodes have a watchdog that an SBD daemon feeds. The cluster sets it,"
                  + " and overwrites a value set by hand.")),
  LAST_LRM_REFRESH(
      text("last-lrm-refresh", "")
          .adviseAgainst()
          .means("When resources were last cleaned up. Tools write it, and nothing reads it.")),
  NO_QUORUM_POLICY(
      choice("no-quorum-policy", "stop", "stop", "freeze", "ignore", "demote", "fence", "suicide")
          .means(
              "The reaction of a partition without quorum. stop stops all its resources."
                  + " freeze keeps running resources and starts no others. ignore acts as if it"
                  + " had quorum. demote demotes promoted resources and stops the others. fence"
                  + " fences all nodes of the partition. suicide is the older name of fence.")),
  SHUTDOWN_LOCK(
      flag("shutdown-lock", false)
          .since("2.0.4")
          .means(
              "Whether the resources of a node that is shut down in order stay stopped"
                  + " until it returns, instead of starting elsewhere.")),
  SHUTDOWN_LOCK_LIMIT(
      time("shutdown-lock-limit", "0")
          .since("2.0.4")
          .means(
              "The longest time that a resource waits for its node under shutdown-lock; 0"
                  + " means no limit.")),
  ENABLE_ACL(
      flag("enable-acl", false)
          .since("1.1.5")
          .means(
              "Whether the access control lists in the section acls apply. They never"
                  + " restrict root and hacluster.")),
  SYMMETRIC_CLUSTER(
      flag("symmetric-cluster", true)
          .means(
              "Whether a resource may run on any node that no constraint forbids. If not, it may"
                  + " run only where a constraint allows it.")),
  MAINTENANCE_MODE(
      flag("maintenance-mode", false)
          .means(
              "Whether the cluster stops managing all resources: it starts, stops and"
                  + " monitors none.")),
  TIME_ZONE(
      zone("time-zone", "UTC")
          .since("Systole 1.0")
          .means(
              "The time zone of the hours and days in rules, and of dates without an offset."
                  + " It counts only in a set without a rule.")),
  START_FAILURE_IS_FATAL(
      flag("start-failure-is-fatal", true)
          .means(
              "Whether one failed start bans the resource from the node. If not, failures"
                  + " count towards migration-threshold.")),
  ENABLE_STARTUP_PROBES(
      flag("enable-startup-probes", true)
          .adviseAgainst()
          .means(
              "Whether a joining node is probed for resources that already run there."
                  + " Without probes a resource may run twice.")),
  FENCE_REMOTE_WITHOUT_QUORUM(
      flag("fence-remote-without-quorum", false)
          .since("3.0.0")
          .notObeyed()
          .means(
              "Whether a partition without quorum may fence its remote nodes, even if they"
                  + " could be recovered in another way.")),
  FENCING_ENABLED(
      flag("fencing-enabled", true)
          .older("stonith-enabled")
          .means(
              "Whether nodes that are lost or fail to stop a resource are fenced. Without"
                  + " fencing, two nodes may corrupt shared data.")),
  FENCING_ACTION(
      choice("fencing-action", "reboot", "reboot", "off", "poweroff")
          .older("stonith-action")
          .means("The action that fences a node. poweroff is the older name of off.")),
  FENCING_TIMEOUT(
      time("fencing-timeout", "60s")
          .older("stonith-timeout")
          .means("The timeout of a fence device's action, unless the device has its own.")),
  FENCING_REACTION(
      choice("fencing-reaction", "stop", "stop", "panic")
          .older("fence-reaction")
          .since("2.0.3")
          .means(
              "The reaction of a running node that learns that it was fenced. stop ends its"
                  + " resources and its cluster software at once. panic restarts the machine at"
                  + " once.")),
  FENCING_WATCHDOG_TIMEOUT(
      time("fencing-watchdog-timeout", "0")
          .older("stonith-watchdog-timeout")
          .orElse("-1")
          .since("1.1.12")
          .means(
              "How long the cluster waits until the watchdog of a lost node has certainly"
                  + " reset it. It must be at least twice the watchdog's timeout; a node that"
                  + " needs longer gets that time. 0 disables fencing by watchdog; -1 means twice"
                  + " the watchdog's timeout.")),
  FENCING_MAX_ATTEMPTS(
      number("fencing-max-attempts", 10)
          .older("stonith-max-attempts")
          .atLeast(1)
          .since("1.1.17")
          .means(
              "After this many failed fencings of one node in a row, the pause before the"
                  + " next attempt grows to 5 minutes instead of 1 minute.")),
  FENCING_HOLD_LIMIT(
      number("fencing-hold-limit", 3)
          .since("Systole 1.0")
          .means(
              "A node that the cluster fences this often within fencing-hold-period is held"
                  + " back. It joins in standby, and runs only resources that no other node can"
                  + " run, until an administrator releases it (systole node unstandby NODE). 0"
                  + " holds no node back.")),
  FENCING_HOLD_PERIOD(
      time("fencing-hold-period", "10min")
          .since("Systole 1.0")
          .means("How long a fencing counts against fencing-hold-limit.")),
  CHANGES_BEFORE_FENCING(
      flag("changes-before-fencing", false)
          .since("Systole 1.0")
          .means(
              "Whether a part that runs resources without a majority takes changes of the"
                  + " configuration before the other nodes are fenced, as under Pacemaker. If both"
                  + " parts take changes, those of one part are set aside.")),
  RECOVERY_ON_EVIDENCE(
      flag("recovery-on-evidence", false)
          .since("Systole 1.0")
          .means(
              "Whether a silent node leaves the membership at once when its fence devices report"
                  + " that it has lost its power. It is fenced as usual.")),
  CONCURRENT_FENCING(
      flag("concurrent-fencing", true)
          .adviseAgainst()
          .since("1.1.15")
          .means("Whether several nodes may be fenced at the same time.")),
  STARTUP_FENCING(
      flag("startup-fencing", true)
          .means(
              "Whether nodes that were not seen since the cluster started are fenced."
                  + " Without this, a resource may run both on such a node and on another.")),
  PRIORITY_FENCING_DELAY(
      time("priority-fencing-delay", "0")
          .since("2.0.4")
          .means(
              "Delays the fencing of the node whose resources have the higher priority, so"
                  + " that it wins if two nodes fence each other. A majority does not wait. Twice"
                  + " the longest delay of the devices is a good value.")),
  NODE_PENDING_TIMEOUT(
      time("node-pending-timeout", "0")
          .since("2.1.7")
          .means(
              "A node that the engine sees is fenced if its controller has not joined"
                  + " within this time; 0 means no limit.")),
  CLUSTER_DELAY(
      time("cluster-delay", "60s")
          .means(
              "The time for messages between nodes, which is added to each action's"
                  + " timeout.")),
  DC_DEADTIME(
      time("dc-deadtime", "20s")
          .means("How long a starting node waits for other nodes before it elects a DC.")),
  CLUSTER_RECHECK_INTERVAL(
      time("cluster-recheck-interval", "15min")
          .means(
              "How often the cluster plans again without a change, so that time rules and"
                  + " expired failures take effect; 0 means never.")),
  ELECTION_TIMEOUT(
      time("election-timeout", "2min")
          .notObeyed()
          .means("How long an election may take until it is repeated.")),
  SHUTDOWN_ESCALATION(
      time("shutdown-escalation", "20min")
          .means(
              "How long a node that shuts down waits for its resources to stop. After that"
                  + " it leaves anyway.")),
  JOIN_INTEGRATION_TIMEOUT(
      time("join-integration-timeout", "3min")
          .means(
              "How long the coordinator waits for nodes to answer its offer to join, at most."
                  + " A shorter controller-return-timeout applies instead, down to 45s.")),
  JOIN_FINALIZATION_TIMEOUT(
      time("join-finalization-timeout", "30min")
          .means(
              "How long the coordinator waits for nodes that join to confirm, at most. A shorter"
                  + " controller-return-timeout applies instead, down to 45s.")),
  CONTROLLER_RETURN_TIMEOUT(
      time("controller-return-timeout", "60s")
          .since("Systole 1.0")
          .means("A reachable node whose controller is missing is fenced after this time.")),
  TRANSITION_DELAY(
      time("transition-delay", "0s")
          .means(
              "How long the coordinator waits before it acts on a new state, in case more changes"
                  + " follow.")),
  LOAD_THRESHOLD(
      share("load-threshold", "80%")
          .since("1.1.8")
          .notObeyed()
          .means(
              "The load of the coordinator's machine above which it runs fewer actions at once.")),
  NODE_ACTION_LIMIT(
      number("node-action-limit", 0)
          .since("1.1.11")
          .means("How many actions one node may run at once; 0 is twice its processors.")),
  BATCH_LIMIT(
      number("batch-limit", 0)
          .means("How many actions all nodes together may run at once; 0 means no fixed limit.")),
  MIGRATION_LIMIT(
      number("migration-limit", -1)
          .means(
              "How many live migrations one node may take part in at once; -1 means no"
                  + " limit.")),
  STOP_ALL_RESOURCES(flag("stop-all-resources", false).means("Whether all resources are stopped.")),
  STOP_REMOVED_RESOURCES(
      flag("stop-removed-resources", true)
          .older("stop-orphan-resources")
          .adviseAgainst()
          .means("Whether a resource that is no longer configured is stopped.")),
  CANCEL_REMOVED_ACTIONS(
      flag("cancel-removed-actions", true)
          .older("stop-orphan-actions")
          .adviseAgainst()
          .means("Whether a recurring operation that is no longer configured is cancelled.")),
  REMOVE_AFTER_STOP(
      flag("remove-after-stop", false)
          .adviseAgainst()
          .means("Whether the executor forgets a resource once it is stopped. It is not tested.")),
  IS_MANAGED_DEFAULT(
      flag("is-managed-default", true)
          .adviseAgainst()
          .means("The default of is-managed; set it in rsc_defaults instead.")),
  DEFAULT_RESOURCE_STICKINESS(
      score("default-resource-stickiness", "0")
          .adviseAgainst()
          .notObeyed()
          .means("The default of resource-stickiness; set it in rsc_defaults instead.")),
  DEFAULT_ACTION_TIMEOUT(
      time("default-action-timeout", "20s")
          .adviseAgainst()
          .notObeyed()
          .means("The default of an operation's timeout; set it in op_defaults instead.")),
  PE_ERROR_SERIES_MAX(
      number("pe-error-series-max", -1)
          .atLeast(-1)
          .means(
              "How many inputs of plans that found a fault for a person each node keeps; -1 is any"
                  + " number.")),
  PE_WARN_SERIES_MAX(
      number("pe-warn-series-max", 5000)
          .atLeast(-1)
          .means(
              "How many inputs of plans for a lost node or a failed resource each node keeps; -1"
                  + " is any number.")),
  PE_INPUT_SERIES_MAX(
      number("pe-input-series-max", 4000)
          .atLeast(-1)
          .means(
              "How many inputs of other plans each node keeps, and how many states; -1 is any"
                  + " number.")),
  NODE_HEALTH_STRATEGY(
      choice(
              "node-health-strategy",
              "none",
              "none",
              "migrate-on-red",
              "only-green",
              "progressive",
              "custom")
          .means(
              "The effect of node attributes that begin with #health. none ignores them."
                  + " migrate-on-red moves resources off a node with a red one. only-green moves"
                  + " them off a node unless all are green. progressive adds up the scores of the"
                  + " colours. custom leaves the decision to rules.")),
  NODE_HEALTH_BASE(
      score("node-health-base", "0")
          .since("1.1.16")
          .means("The health score of a node before the scores of its colours are added.")),
  NODE_HEALTH_GREEN(
      score("node-health-green", "0").means("The score of a green health attribute.")),
  NODE_HEALTH_YELLOW(
      score("node-health-yellow", "0").means("The score of a yellow health attribute.")),
  NODE_HEALTH_RED(
      score("node-health-red", "-INFINITY").means("The score of a red health attribute.")),
  PLACEMENT_STRATEGY(
      choice("placement-strategy", "default", "default", "utilization", "minimal", "balanced")
          .means(
              "How the utilization of resources and the capacity of nodes affect placement."
                  + " default ignores them. utilization excludes nodes without enough capacity."
                  + " minimal also uses as few nodes as possible. balanced also spreads the"
                  + " load.")),
  CLUSTER_IPC_LIMIT(
      number("cluster-ipc-limit", 500)
          .adviseAgainst()
          .atLeast(0)
          .since("1.1.17")
          .notObeyed()
          .means(
              "How many messages a client may leave unread before Pacemaker's daemons drop"
                  + " it. In Systole a slow client receives only the newest.")),
  REMOTE_CLEAR_PORT(
      number("remote-clear-port", 0)
          .adviseAgainst()
          .means("The port for remote clients without encryption; 0 disables it.")),
  REMOTE_TLS_PORT(
      number("remote-tls-port", 0)
          .means("The port for remote clients with encryption; 0 disables it."));

  private final OptionDefinition facts;

  ClusterOption(OptionBuilder draft) {
    this.facts = draft.facts();
  }

  @Override
  public OptionDefinition facts() {
    return facts;
  }
}
