package io.systole.simulation;

import io.systole.cib.edit.CibChange;
import io.systole.cib.edit.CibEdit;
import io.systole.simulation.engine.InProcessEngine;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Sends an administrator's edits. One is under way at a time, so they take effect in order. */
final class EditQueue {

  private static final Duration RETRY = Duration.ofSeconds(1);

  private final RecordedCluster cluster;
  private final Simulation run;
  private final Deque<Edit> edits = new ArrayDeque<>();
  private int attempts;

  /** An edit, and the actions at each attempt to send it and at its acknowledgement. */
  record Edit(List<CibEdit> parts, Runnable sent, Runnable acknowledged) {}

  EditQueue(RecordedCluster cluster) {
    this.cluster = cluster;
    this.run = cluster.run();
  }

  boolean isEmpty() {
    return edits.isEmpty();
  }

  void submit(Edit edit) {
    edits.add(edit);
    if (edits.size() == 1) {
      send(edit);
    }
  }

  /** Tries one node after another until the edit is acknowledged. */
  private void send(Edit edit) {
    edit.sent().run();
    List<SimNode> members = cluster.members();
    if (members.isEmpty()) {
      run.time().after(RETRY, () -> send(edit));
      return;
    }
    SimNode node = members.get(attempts++ % members.size());
    CompletableFuture<Element> answer =
        run.chaos().client().send(node, CibChange.of(edit.parts().toArray(CibEdit[]::new)));
    cancelAtCrash(node.init(), answer);
    var _ =
        answer.whenComplete((_, failure) -> {
          if (failure == null) {
            edits.remove().acknowledged().run();
            Optional.ofNullable(edits.peek()).ifPresent(this::send);
          } else {
            run.cluster().story().told("an edit is refused: " + failure.getMessage());
            run.time().after(RETRY, () -> send(edit));
          }
        });
  }

  private void cancelAtCrash(InProcessEngine init, CompletableFuture<Element> answer) {
    if (!init.isAlive()) {
      answer.cancel(false);
    } else if (!answer.isDone()) {
      run.time().after(RETRY, () -> cancelAtCrash(init, answer));
    }
  }

  /** Ends the run if an edit was never taken, since its event then had no effect. */
  void checkAllTaken() {
    if (!edits.isEmpty()) {
      throw new BrokenPromise(
          Promise.FAULTS_TAKE_EFFECT, "no node takes " + edits.element().parts());
    }
  }
}
