package io.systole.admin.change;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Multisets;
import com.google.common.collect.Sets;
import com.google.common.util.concurrent.Uninterruptibles;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.CibAccess;
import io.systole.admin.access.Session;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.status.WaitForIdle;
import io.systole.cib.CibVersion;
import io.systole.cib.configuration.ConfigurationDiff;
import io.systole.cib.configuration.ConfigurationEdits;
import io.systole.cib.edit.CibEdit;
import io.systole.scheduler.simulate.Services;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/** Executes the steps of one action. After a failure or signal, temporary changes are undone. */
final class StepRunner {

  /** How long the shutdown hook waits for a CIB change that is under way. */
  private static final Duration LAST_ANSWER = Duration.ofSeconds(30);

  private final Session session;
  private final CibAccess access;
  private final Element before;
  private final Consumer<String> progress;

  /** Held while a step makes or ends a temporary change, so the undo after Ctrl-C has to wait. */
  private final ReentrantLock changing = new ReentrantLock();

  private final Set<String> interrupted = new HashSet<>();
  private Optional<ChangeStep.Hold> held = Optional.empty();
  private Optional<CibVersion> version = Optional.empty();
  private boolean ended;

  StepRunner(ActionWorkingCopy target, CibAccess access, Consumer<String> progress) {
    this.session = target.session();
    this.before = target.cib();
    this.access = access;
    this.progress = progress;
  }

  void run(List<ChangeStep> steps) throws AdminException {
    Runnable forget =
        steps.stream().anyMatch(ChangeStep.Hold.class::isInstance)
            ? session.onSignal(this::end)
            : () -> {};
    try {
      for (ChangeStep step : steps) {
        run(step);
      }
    } finally {
      end();
      forget.run();
    }
  }

  private void run(ChangeStep step) throws AdminException {
    switch (step) {
      case ChangeStep.Edit edit -> send(edit.change());
      case ChangeStep.Merge merge -> access.modify(merge.section(), merge.fragment());
      case ChangeStep.Attribute one -> access.setTransient(one.node(), one.name(), one.value());
      case ChangeStep.Hold hold -> unlessEnded(() -> hold(hold));
      case ChangeStep.Wait wait -> await(wait);
      case ChangeStep.Release release -> unlessEnded(() -> release(release));
      case ChangeStep.Fence fence -> fence.call().run();
      case ChangeStep.Call call -> call.run();
    }
  }

  Optional<CibVersion> version() {
    return version;
  }

  private void send(Element change) throws AdminException {
    version = Optional.of(ActionWorkingCopy.versionOf(access.change(change)));
  }

  private void unlessEnded(ChangeStep.Call change) throws AdminException {
    changing.lock();
    try {
      if (ended) {
        throw new AdminException(Kind.ERROR, "a signal has ended the command", "");
      }
      change.run();
    } finally {
      changing.unlock();
    }
  }

  private void hold(ChangeStep.Hold hold) throws AdminException {
    held = Optional.of(hold);
    try {
      send(hold.change());
    } catch (AdminException e) {
      // Keep the undo pending, since the change may have been applied despite the error. The
      // exception is Kind.OLD: the cluster has refused the change as outdated.
      held = held.filter(_ -> e.kind() != Kind.OLD);
      throw e;
    }
  }

  /**
   * Waits until no operation is running or planned for the step's primitives. Primitives that
   * earlier steps have stopped count too, since they may be starting again.
   */
  private void await(ChangeStep.Wait wait) throws AdminException {
    progress.accept("Waiting for " + wait.event());
    Element cib =
        session.await(
            new WaitForIdle.Settled(Sets.union(wait.primitives(), interrupted), wait.limit()));
    Optional<String> missed = GoalState.missed(wait.goals(), session, cib).stream().findFirst();
    if (missed.isPresent()) {
      requireHold(cib);
      throw new AdminException(Kind.ERROR, missed.get(), "See: systole status");
    }
    interrupted.addAll(
        Multisets.difference(
            ActivePrimitives.active(Services.present(before)),
            ActivePrimitives.active(Services.present(cib))));
  }

  private void release(ChangeStep.Release release) throws AdminException {
    for (int tries = 1; held.isPresent(); tries++) {
      Element now = access.query("");
      requireHold(now);
      Element free = release.hold().undone(now);
      Element edited = release.edit().of(free);
      if (!ConfigurationDiff.between(free, edited).equals(release.difference())) {
        throw Changes.overtaken();
      }
      try {
        List<CibEdit> edits = ConfigurationEdits.between(now, edited);
        if (!edits.isEmpty()) {
          send(ActionWorkingCopy.boundTo(now, edits));
        }
        held = Optional.empty();
      } catch (AdminException e) {
        if (e.kind() != Kind.OLD || tries == Changes.MAX_TRIES) {
          throw e;
        }
      }
    }
  }

  /** Fails if the temporary stop or ban is gone, since resources may then have started again. */
  private void requireHold(Element cib) throws AdminException {
    if (held.isPresent() && !held.get().isIn(cib)) {
      throw new AdminException(
          Kind.ERROR,
          "the " + held.get().name() + " has ended early: a node was lost, or somebody removed it",
          "Nothing else was changed. See: systole cib log");
    }
  }

  private void end() {
    if (!Uninterruptibles.tryLockUninterruptibly(changing, LAST_ANSWER)) {
      warnOfHold("the cluster does not answer");
      return;
    }
    try {
      ended = true;
      if (held.isPresent()) {
        undo(held.get());
      }
      held = Optional.empty();
    } catch (AdminException e) {
      warnOfHold(e.getMessage());
    } finally {
      changing.unlock();
    }
  }

  private void undo(ChangeStep.Hold hold) throws AdminException {
    Element now = access.query("");
    ImmutableList<CibEdit> edits = ConfigurationEdits.between(now, hold.undone(now));
    if (!edits.isEmpty()) {
      // A concurrent change can make this undo fail. The cluster then undoes the temporary change
      // itself when this connection ends.
      send(ActionWorkingCopy.boundTo(now, edits));
      session.caller().notices().accept("note: the " + hold.name() + " is undone");
    }
  }

  private void warnOfHold(String reason) {
    session
        .caller()
        .notices()
        .accept(
            "warning: the "
                + held.map(ChangeStep.Hold::name).orElse("temporary change")
                + " may still hold: "
                + reason
                + ". The cluster undoes it as soon as it can,"
                + " and so does 'systole resource clear'.");
  }
}
