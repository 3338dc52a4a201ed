package io.systole.daemons.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableMap;
import io.systole.cluster.ClusterEngine;
import io.systole.cluster.EngineListener;
import io.systole.kernel.NodeName;
import io.systole.testing.roles.NodeSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An engine refuses a process that is still in the group, so a leave precedes the next join. */
final class EngineLinkTest {
  private final List<String> calls = new ArrayList<>();

  @Test
  void aLateLeaveStillPrecedesTheNextJoin(@TempDir Path folder) throws Exception {
    ManualNode node = new ManualNode(folder, NodeSettings.engine(3));
    node.useWorkers(_ -> new AtOnce());
    node.useEngines(Engine::new);
    EngineLink first = EngineLink.open(node, ImmutableMap.of());
    first.close();
    EngineLink _ = first.reopen(ImmutableMap.of());
    assertEquals(List.of("open", "close", "open"), calls);

    node.driver().settle();
    assertEquals(List.of("open", "close", "open"), calls);
  }

  private static final class AtOnce implements Platform.Worker {
    @Override
    public void execute(Runnable task) {
      task.run();
    }

    @Override
    public void close() {}
  }

  private final class Engine implements ClusterEngine {
    Engine() {
      calls.add("open");
    }

    @Override
    public NodeName self() {
      return new NodeName("n1");
    }

    @Override
    public Group join(String group, EngineListener listener) {
      throw new AssertionError("the link has no groups");
    }

    @Override
    public void close() {
      calls.add("close");
    }
  }
}
