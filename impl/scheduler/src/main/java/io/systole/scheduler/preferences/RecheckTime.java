package io.systole.scheduler.preferences;

import io.systole.cib.options.SetKind;
import io.systole.cib.rules.RuleInput;
import io.systole.cib.rules.Rules;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.xml.Element;
import java.util.Arrays;

/**
 * Finds the next moment at which time alone changes the meaning of the configuration (Pacemaker
 * Explained, "Time-based rules"). A new plan is needed then.
 */
final class RecheckTime {

  private final ClusterState cluster;
  private final boolean dated;
  private long earliest;

  RecheckTime(ClusterState cluster) {
    this.cluster = cluster;
    this.earliest = cluster.recheckBy();
    this.dated = cluster.dated();
  }

  void note(Element rule, RuleInput input) {
    if (dated) {
      Rules.nextChange(rule, input).ifPresent(this::note);
    }
  }

  private void note(long moment) {
    if (moment > cluster.now() && (earliest == 0 || moment < earliest)) {
      earliest = moment;
    }
  }

  /** Notes when a date rule in an attribute set next changes, and when a paused monitor resumes. */
  void noteSets() {
    cluster.resources().forEach(resource -> note(resource.pausedUntil()));
    if (dated) {
      cluster.cib().at("configuration").stream()
          .flatMap(Element::descendants)
          .filter(RecheckTime::isSet)
          .forEach(set -> set.children("rule").forEach(this::noteForNodes));
    }
  }

  private static boolean isSet(Element element) {
    return Arrays.stream(SetKind.values()).anyMatch(kind -> element.is(kind.tag()));
  }

  private void noteForNodes(Element rule) {
    note(rule, cluster.ruleInput());
    for (Node node : cluster.nodes()) {
      note(rule, cluster.ruleInput().withNode(node.attributes()));
    }
  }

  /** The next moment in seconds since the epoch; 0 if time alone changes nothing. */
  long epochSeconds() {
    return earliest;
  }
}
