package io.systole.cluster.corosync;

import com.google.common.collect.ImmutableSet;
import io.systole.kernel.NodeName;
import java.lang.foreign.Arena;

/** Prints the consensus time, and runs until its input ends. */
final class ConsensusProbe {
  private ConsensusProbe() {}

  /** With an argument it first configures that time, and then raises it. */
  public static void main(String[] arguments) throws Exception {
    try (CorosyncEngine engine = CorosyncEngine.open(new NodeName("node1"), ImmutableSet.of());
        Arena arena = Arena.ofConfined();
        CorosyncMapConnection settings = CorosyncMapConnection.settings(arena)) {
      if (arguments.length > 0) {
        settings.set("totem.consensus", Integer.parseInt(arguments[0]));
        engine.setPatient(true);
      }
      System.out.println(settings.number("runtime.config.totem.consensus"));
      int _ = System.in.read();
    }
  }
}
