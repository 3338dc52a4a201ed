package io.systole.protocol.cib;

import io.systole.cib.lineage.StoredCib;
import io.systole.kernel.MachineRunner;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import io.systole.kernel.StepCause;
import java.util.Optional;

/** A machine with a disk and a replica. */
final class CibNode {

  final NodeName name;

  boolean up = true;
  StoredCib disk = StoredCib.NOTHING;
  Optional<StoredCib> storing = Optional.empty();

  private MachineRunner<CibState, CibEvent, CibEffect> runner;
  private long incarnation;

  CibNode(NodeName name) {
    this.name = name;

    this.runner = start();
  }

  CibState state() {
    return runner.state();
  }

  Step<CibState, CibEffect> step(CibEvent event) {
    return runner.step(event, new StepCause.Local("test")).step();
  }

  void crash() {
    up = false;

    storing = Optional.empty();
  }

  void restart() {
    up = true;
    incarnation++;
    runner = start();
  }

  private MachineRunner<CibState, CibEvent, CibEffect> start() {
    return new MachineRunner<>(
        "cib",
        name,
        incarnation,
        new CibReplica(),
        CibState.initial(name, disk),
        CibInvariants.ALL,
        _ -> {});
  }
}
