package io.systole.daemons.runtime;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.Invariants;
import io.systole.kernel.Machine;
import io.systole.kernel.MachineRunner;
import io.systole.kernel.MessageId;
import io.systole.kernel.SendingEffect;
import io.systole.kernel.Step;
import io.systole.kernel.StepCause;
import java.util.Iterator;
import java.util.Optional;

/**
 * Runs a state machine for a role: takes its steps on the event loop and performs their effects in
 * order. A broken invariant throws an exception, which ends the process.
 */
public final class MachineShell<S, E, F> {

  private final MachineRunner<S, E, F> runner;
  private final Performer<F> performer;

  /** Carries out a machine's effects. It must not block, and must not call {@code step}. */
  @FunctionalInterface
  public interface Performer<F> {

    /**
     * Carries out one effect.
     *
     * @param id the id of the outgoing message, if the effect implements {@link SendingEffect}
     */
    void perform(F effect, Optional<MessageId> id);
  }

  /**
   * A machine with its initial state and its invariants.
   *
   * @param name the machine's name in traces
   */
  public record Parts<S, E, F>(
      String name, Machine<S, E, F> machine, S initial, Invariants<S> invariants) {}

  private MachineShell(MachineRunner<S, E, F> runner, Performer<F> performer) {
    this.runner = runner;
    this.performer = performer;
  }

  /**
   * Creates the shell of a machine. Its steps are traced if tracing is enabled on this node.
   *
   * @throws RoleException if the trace can't be written
   */
  public static <S, E, F> MachineShell<S, E, F> open(
      RoleContext context, Parts<S, E, F> parts, Performer<F> performer) throws RoleException {
    return new MachineShell<>(runner(context, parts), performer);
  }

  /**
   * Sets up a machine without a shell, for a role that carries out the effects itself.
   *
   * @throws RoleException if the trace can't be written
   */
  public static <S, E, F> MachineRunner<S, E, F> runner(RoleContext context, Parts<S, E, F> parts)
      throws RoleException {
    return new MachineRunner<>(
        parts.name(),
        context.node(),
        context.incarnation(),
        parts.machine(),
        parts.initial(),
        parts.invariants(),
        context.platform().trace(parts.name()));
  }

  public S state() {
    return runner.state();
  }

  public Step<S, F> step(E event, StepCause cause) {
    MachineRunner.Result<S, F> result = runner.step(event, cause);
    ImmutableList<F> effects = result.step().effects();
    Iterator<MessageId> ids = result.sends().iterator();
    for (F effect : effects) {
      performer.perform(
          effect, effect instanceof SendingEffect ? Optional.of(ids.next()) : Optional.empty());
    }
    return result.step();
  }
}
