package io.systole.cib.options;

import static io.systole.cib.options.OptionBuilder.choice;
import static io.systole.cib.options.OptionBuilder.date;
import static io.systole.cib.options.OptionBuilder.flag;
import static io.systole.cib.options.OptionBuilder.number;
import static io.systole.cib.options.OptionBuilder.score;
import static io.systole.cib.options.OptionBuilder.text;
import static io.systole.cib.options.OptionBuilder.time;

/**
 * The meta-attributes of resources (Pacemaker Explained, "Resource Meta-Attributes", "Clone
 * Options", "Guest Nodes").
 */
public enum ResourceOption implements CibOption {
  PRIORITY(
      score("priority", "0")
          .means("If not all resources can run, those with a lower priority are stopped first.")),
  CRITICAL(
      flag("critical", true)
          .since("2.1.0")
          .means(
              "Whether the resource influences the placement of its group and of the"
                  + " resources that it is colocated with. If not, it stops instead of making them"
                  + " move.")),
  TARGET_ROLE(
      choice(
              "target-role",
              "started",
              "stopped",
              "started",
              "unpromoted",
              "slave",
              "promoted",
              "master")
          .means(
              "The role that the cluster aims for: Stopped, Started, Unpromoted or"
                  + " Promoted. Started leaves promotion to the scores. Slave and Master are older"
                  + " names.")),
  IS_MANAGED(
      flag("is-managed", true)
          .means(
              "Whether the cluster may start and stop the resource. It is monitored in"
                  + " either case.")),
  MAINTENANCE(
      flag("maintenance", false)
          .since("2.0.0")
          .means("Whether the cluster neither starts, stops nor monitors the resource.")),
  MONITOR_ON_EVIDENCE(
      flag("monitor-on-evidence", false)
          .since("Systole 1.0")
          .means(
              "Whether the resource's monitor runs at once when its process or unit ends."
                  + " systole cluster setup makes true the default of a new cluster.")),
  MONITORS_PAUSED_UNTIL(
      date("monitors-paused-until")
          .since("Systole 1.0")
          .means("The time until which the resource's recurring operations do not run.")),
  HOLD_FAILED_PRIMARY(
      flag("hold-failed-primary", false)
          .since("Systole 1.0")
          .means(
              "Of a promotable clone: whether an instance that has failed in the promoted role"
                  + " stays stopped on its node until an administrator releases it.")),
  RUNBOOK(
      text("runbook", "")
          .since("Systole 1.0")
          .means(
              "The address or the file of the instructions for this resource. The status and the"
                  + " console name it with each problem of its service.")),
  RESOURCE_STICKINESS(
      score("resource-stickiness", "0")
          .otherwise("0, and 1 for instances of clones")
          .means(
              "The score that the resource adds to the node on which it runs. A higher"
                  + " value makes it less likely to move.")),
  REQUIRES(
      choice("requires", "", "nothing", "quorum", "fencing", "unfencing")
          .otherwise(
              "quorum for fence devices and where fencing is disabled, unfencing where a device"
                  + " provides it, otherwise fencing")
          .means(
              "The condition for a start. nothing sets none. quorum needs quorum. fencing"
                  + " also needs all lost nodes to be fenced. unfencing also needs the node to be"
                  + " unfenced.")),
  MIGRATION_THRESHOLD(
      score("migration-threshold", "INFINITY")
          .means(
              "The number of failures on a node after which the resource leaves that node;"
                  + " 0 means no limit.")),
  FAILURE_TIMEOUT(
      time("failure-timeout", "0")
          .means("The time after which a failure expires; 0 keeps it until it is cleaned up.")),
  MULTIPLE_ACTIVE(
      choice("multiple-active", "stop_start", "block", "stop_only", "stop_start", "stop_unexpected")
          .means(
              "The reaction if the resource is active on several nodes. block waits for an"
                  + " administrator. stop_only stops it everywhere. stop_start stops it everywhere"
                  + " and starts it once. stop_unexpected stops it only where it should not run.")),
  ALLOW_MIGRATE(
      flag("allow-migrate", false)
          .otherwise("true for connections to remote nodes, otherwise false")
          .means("Whether the resource can move by live migration, without a stop.")),
  ALLOW_UNHEALTHY_NODES(
      flag("allow-unhealthy-nodes", false)
          .since("2.1.3")
          .means("Whether it may run on a node whose health is bad.")),
  CONTAINER_ATTRIBUTE_TARGET(
      choice("container-attribute-target", "", "host")
          .since("1.1.17")
          .means(
              "Of a bundle: with host, the attributes that its agent sets belong to the"
                  + " node that runs the container, and not to the container.")),
  PROVIDES(
      choice("provides", "", "unfencing")
          .means("Of a fence device: unfencing means that nodes must be unfenced by it.")),
  REMOTE_NODE(
      text("remote-node", "").means("The name of the guest node that runs in this resource.")),
  REMOTE_ADDR(
      text("remote-addr", "")
          .otherwise("the value of remote-node")
          .means("The address of the guest node.")),
  REMOTE_PORT(number("remote-port", 3121).atLeast(0).means("The port of the guest node.")),
  REMOTE_CONNECT_TIMEOUT(
      time("remote-connect-timeout", "60s")
          .means("How long connecting to the guest node may take.")),
  REMOTE_ALLOW_MIGRATE(
      flag("remote-allow-migrate", true)
          .means("Whether the connection to the guest node can move while it is up.")),
  CLONE_MAX(
      number("clone-max", 0)
          .atLeast(0)
          .otherwise("the number of nodes, at least 1")
          .means("Of a clone: how many instances there are.")),
  CLONE_NODE_MAX(
      number("clone-node-max", 1)
          .atLeast(0)
          .means("Of a clone that is globally unique: how many instances a node may run.")),
  CLONE_MIN(
      number("clone-min", 0)
          .atLeast(0)
          .since("1.1.14")
          .means(
              "Of a clone: how many instances must run before resources ordered after it"
                  + " may start.")),
  GLOBALLY_UNIQUE(
      flag("globally-unique", false)
          .otherwise("true where clone-node-max is more than 1, otherwise false")
          .means("Of a clone: whether its instances are distinct and do different work.")),
  NOTIFY(
      flag("notify", false)
          .means(
              "Of a clone: whether instances are notified before and after others start or"
                  + " stop.")),
  ORDERED(
      flag("ordered", false)
          .otherwise("true for groups, false for clones")
          .means(
              "Of a clone: whether instances start one after the other. Of a group: whether its"
                  + " members do.")),
  COLLOCATED(
      flag("collocated", true)
          .adviseAgainst()
          .means("Of a group: whether its members have to be on one node; use a set instead.")),
  INTERLEAVE(
      flag("interleave", false)
          .means(
              "Of a clone: whether an instance waits only for the instance of the other clone on"
                  + " its own node, and not for all of them.")),
  PROMOTABLE(flag("promotable", false).means("Of a clone: whether instances can be promoted.")),
  PROMOTED_MAX(
      number("promoted-max", 1)
          .older("master-max")
          .atLeast(0)
          .means("Of a promotable clone: how many instances may be promoted.")),
  PROMOTED_NODE_MAX(
      number("promoted-node-max", 1)
          .older("master-node-max")
          .atLeast(0)
          .means("Of a promotable clone: how many instances of one node may be promoted."));

  private final OptionDefinition facts;

  ResourceOption(OptionBuilder draft) {
    this.facts = draft.facts();
  }

  @Override
  public OptionDefinition facts() {
    return facts;
  }
}
