package io.systole.admin.progress;

import static java.util.Objects.requireNonNull;

import io.systole.cib.history.Duty;
import io.systole.kernel.PlainText;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;

/** A duty in the ledger: a demotion, stop, start or promotion that a recovery has yet to run. */
public record OwedStep(String resource, String operation, String node) {

  static OwedStep of(Duty duty, ClusterState cluster) {
    Node node = requireNonNull(cluster.node(duty.node().value()));
    return new OwedStep(duty.resource(), duty.task().word(), node.name());
  }

  /** The duty as a sentence, such as "A recovery still owes the start of web on node1". */
  public String sentence() {
    return PlainText.line(
        "A recovery still owes the "
            + WaitingAction.noun(operation)
            + " of "
            + resource
            + " on "
            + node);
  }

  /** The duty without its resource, such as "start on node1 is owed by a recovery". */
  public String text() {
    return PlainText.line(WaitingAction.noun(operation) + " on " + node + " is owed by a recovery");
  }
}
