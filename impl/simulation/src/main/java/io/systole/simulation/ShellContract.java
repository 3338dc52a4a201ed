package io.systole.simulation;

import io.systole.kernel.DurableEffect;
import io.systole.kernel.Trace;
import io.systole.protocol.cib.CibEffect;
import io.systole.protocol.cib.CibEvent;
import io.systole.protocol.controller.ControllerEffect;
import io.systole.protocol.controller.ControllerEvent;
import io.systole.protocol.executor.ExecutorEffect;
import io.systole.protocol.executor.ExecutorEvent;
import io.systole.protocol.executor.ExecutorState;
import io.systole.protocol.fencing.FencingEffect;
import io.systole.protocol.fencing.FencingEvent;
import io.systole.simulation.engine.VirtualTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks the assumptions that a specification makes about a machine's shell: timers fire as
 * requested, "stored" follows the write to disk, and nothing acts before the journal is written.
 */
final class ShellContract {

  private final SimulatedDisk disk;
  private final SimulatedLoop turns;
  private final VirtualTime time;
  private final Map<Object, Duration> deadlines = new HashMap<>();

  /** The calls for connections. Their monitors run ahead of time when a connection is lost. */
  private final Set<Long> ofConnections = new HashSet<>();

  private long commitsWhenAsked;

  /** {@link SimulatedDisk#appends} when the journal was last asked for. */
  private long appendsWhenAsked = -1;

  private boolean journalFailed;

  ShellContract(SimulatedDisk disk, SimulatedLoop turns, VirtualTime time) {
    this.disk = disk;
    this.turns = turns;
    this.time = time;
  }

  /** Returns the violation by this step's event, if any. */
  Optional<String> stepped(Trace.TracedStep step) {
    Optional<String> fault =
        switch (step.event()) {
          case ControllerEvent.TimerFired fired -> fired(fired.timer());
          case FencingEvent.TimerFired fired -> fired(fired.timer());
          case ExecutorEvent.TimerFired fired when !ofConnections.contains(fired.callId()) ->
              fired(fired.callId());
          case CibEvent.Stored _ when turns.commitsWhenPosted() <= commitsWhenAsked ->
              Optional.of("hears 'stored' before the disk has it");
          default -> Optional.empty();
        };
    step.effects().forEach(this::asked);
    if (step.post() instanceof ExecutorState executor) {
      executor.resources().values().stream()
          .filter(resource -> SimulatedCib.isRemote(resource.id()))
          .flatMap(resource -> resource.recurring().values().stream())
          .forEach(recurrence -> ofConnections.add(recurrence.call().id()));
    }
    return fault;
  }

  /** Returns the violation by starting an agent now, if any. */
  Optional<String> agentStarted(boolean activates) {
    if (disk.appends() == appendsWhenAsked) {
      return Optional.of("runs an agent before the journal is written");
    }
    return activates && journalFailed
        ? Optional.of("starts a resource without a journal")
        : Optional.empty();
  }

  private Optional<String> fired(Object timer) {
    Duration deadline = deadlines.remove(timer);
    return deadline == null || deadline.compareTo(time.now()) > 0
        ? Optional.of("hears of the timer " + timer + ", which was cancelled or is not due")
        : Optional.empty();
  }

  private void asked(Object effect) {
    switch (effect) {
      case ControllerEffect.StartTimer start -> start(start.timer(), start.after());
      case FencingEffect.StartTimer start -> start(start.timer(), start.after());
      case ExecutorEffect.SetTimer set -> start(set.callId(), Duration.ofMillis(set.delayMillis()));
      case ControllerEffect.CancelTimer cancel -> deadlines.remove(cancel.timer());
      case FencingEffect.CancelTimer cancel -> deadlines.remove(cancel.timer());
      case ExecutorEffect.CancelTimer cancel -> deadlines.remove(cancel.callId());
      case CibEffect.Store _ -> commitsWhenAsked = disk.commits();
      case DurableEffect _ -> {
        appendsWhenAsked = disk.appends();
        journalFailed = disk.isFull();
      }
      default -> {}
    }
  }

  private void start(Object timer, Duration after) {
    deadlines.put(timer, time.now().plus(after));
  }
}
