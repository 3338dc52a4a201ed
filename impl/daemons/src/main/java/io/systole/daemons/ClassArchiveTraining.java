package io.systole.daemons;

import com.google.common.collect.ImmutableSet;
import io.systole.cluster.corosync.CorosyncEngine;
import io.systole.cluster.ring.RingTraining;
import io.systole.daemons.executor.ExecutorRole;
import io.systole.daemons.supervisor.ProcessLayout;

/**
 * Runs as {@link Systoled} does, and loads beforehand what a node with Corosync would. What was
 * loaded then goes into an archive of classes, from which daemons start faster.
 */
public final class ClassArchiveTraining {

  private ClassArchiveTraining() {}

  public static void main(String[] arguments) {
    if (ImmutableSet.of(ProcessLayout.CORE, ExecutorRole.NAME).contains(arguments[0])) {
      CorosyncEngine.load();
      RingTraining.run(arguments[0].equals(ProcessLayout.CORE));
    }
    Systoled.main(arguments);
  }
}
