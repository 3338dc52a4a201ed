package io.systole.kernel;

import com.google.common.collect.ImmutableList;
import java.util.Optional;

/**
 * Receives every step of a {@link MachineRunner}. See {@code traces/FORMAT.md} for the written
 * form.
 */
@FunctionalInterface
public interface Trace {

  /** A trace that discards all steps. */
  Trace NONE = step -> {};

  void stepped(TracedStep step);

  /**
   * One step with all data needed to check it against a specification.
   *
   * @param machine the machine's name, which is also the name of its specification
   * @param incarnation a number that differs for each start of the machine's process
   * @param seq the step's number, from 1, per node, machine and incarnation
   * @param sends the ids of the messages among {@code effects}, in their order
   */
  record TracedStep(
      String machine,
      NodeName node,
      long incarnation,
      long seq,
      Object event,
      StepCause cause,
      ImmutableList<MessageId> sends,
      Object pre,
      Object post,
      ImmutableList<?> effects,
      Optional<Refusal> refusal) {}
}
