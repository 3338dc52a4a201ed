package io.systole.daemons.executor;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.Epoch;
import io.systole.protocol.executor.ExecutorState;
import io.systole.xml.Element;
import java.util.stream.Stream;

/**
 * The executor of one node: in this process, or behind a connection. Only the event loop may use
 * this.
 */
interface NodeExecutor {

  void requested(ExecutorRequest request);

  /** Reports an epoch. Orders of earlier epochs that have not begun are dropped. */
  void epochSeen(Epoch epoch);

  /** The node's controller has connected. */
  default void controllerSeen() {}

  void watchesWanted(ImmutableSortedSet<String> primitives);

  /** Lists the object, such as a process, that is watched for each of these resources. */
  Stream<Element> watches(ImmutableSortedSet<String> primitives);

  ExecutorState state();

  /** Nothing is reported from now on. */
  void close();

  /** Receives what the executors of a process report. */
  interface Listener {
    void publish(Element executed);

    /** Called when a call has ended, after its result was published. */
    void callEnded();

    /** Called with new journal entries, before the results that depend on them are published. */
    default void remembered(Iterable<Element> entries, ExecutorState state) {}
  }
}
