package io.systole.daemons.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.systole.ipc.ClientListener;
import io.systole.ipc.IpcClient;
import io.systole.ipc.IpcRequest;
import io.systole.testing.roles.MemoryCluster;
import io.systole.testing.roles.RoleNode;
import io.systole.testing.roles.Timeouts;
import io.systole.xml.Element;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A system lookup for one request, such as its user's groups, does not block other requests. */
@Timeout(Timeouts.HANG_SECONDS)
final class PreparationTest {

  private final CountDownLatch asked = new CountDownLatch(1);
  private final CountDownLatch answered = new CountDownLatch(1);

  @Test
  void aSlowSystemHoldsUpNobodyElse(@TempDir Path folder) throws Exception {
    try (RoleNode node = RoleNode.in(folder, "n1", new MemoryCluster()).start(Patient::new);
        IpcClient slow = node.connect("patient", ClientListener.NONE)) {
      var answer = slow.requestAsync(Element.of("slow"));
      asked.await();
      assertEquals("quick", node.ask(Element.of("quick")).name());
      assertFalse(answer.isDone());
      answered.countDown();
      assertEquals("slow", Timeouts.await(answer).name());
    }
  }

  /** Waits for the system before it answers {@code <slow/>}. */
  private final class Patient implements Role {

    @Override
    public String name() {
      return "patient";
    }

    @Override
    public void start(RoleContext context) {}

    @Override
    public void prepare(IpcRequest request) {
      if (request.body().is("slow")) {
        asked.countDown();
        try {
          answered.await();
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
        }
      }
    }

    @Override
    public void requested(IpcRequest request) {
      request.reply(request.body());
    }

    @Override
    public void stop() {}
  }
}
