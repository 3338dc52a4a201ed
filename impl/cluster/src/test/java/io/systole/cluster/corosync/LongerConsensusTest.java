package io.systole.cluster.corosync;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSet;
import io.systole.kernel.NodeName;
import java.lang.foreign.Arena;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A real Corosync with a token time of 500 ms. */
@Tag("lab")
final class LongerConsensusTest {
  @Test
  @Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aNewDaemonRestoresTheConfiguredTimeOnlyAfterItsOwnerHasEnded() throws Exception {
    Lab lab = Lab.find();
    try {
      lab.up(2, List.of("node1", "node2"));
      lab.run("on", "node1");
      Process owner = lab.startJava("node1", Daemon.class.getName(), "700");
      assertEquals("1000", timeAfterStart(owner));
      assertEquals("1000", timeAfterStart(lab.startJava("node1", Daemon.class.getName())));
      owner.getOutputStream().close();
      assertTrue(owner.waitFor(1, TimeUnit.MINUTES));
      assertEquals("700", timeAfterStart(lab.startJava("node1", Daemon.class.getName())));
    } finally {
      lab.down();
    }
  }

  private static String timeAfterStart(Process daemon) throws Exception {
    return daemon.inputReader(StandardCharsets.UTF_8).readLine();
  }

  /** Prints the consensus time, and runs until its input ends. */
  static final class Daemon {
    private Daemon() {}

    /** With an argument it first configures that time, and then raises it. */
    public static void main(String[] arguments) throws Exception {
      try (CorosyncEngine engine = CorosyncEngine.open(new NodeName("node1"), ImmutableSet.of());
          Arena arena = Arena.ofConfined();
          Cmap settings = Cmap.settings(arena)) {
        if (arguments.length > 0) {
          settings.set("totem.consensus", Integer.parseInt(arguments[0]));
          engine.setPatient(true);
        }
        System.out.println(settings.number("runtime.config.totem.consensus"));
        int _ = System.in.read();
      }
    }
  }
}
