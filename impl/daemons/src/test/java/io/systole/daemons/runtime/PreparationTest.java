package io.systole.daemons.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.systole.daemons.local.LocalBus;
import io.systole.daemons.local.LocalNode;
import io.systole.ipc.ClientListener;
import io.systole.ipc.ClientOptions;
import io.systole.ipc.IpcClient;
import io.systole.ipc.IpcRequest;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A system lookup for one request, such as its user's groups, does not block other requests. */
@Timeout(60)
final class PreparationTest {

  private final CountDownLatch asked = new CountDownLatch(1);
  private final CountDownLatch answered = new CountDownLatch(1);

  @Test
  void aSlowSystemHoldsUpNobodyElse(@TempDir Path folder) throws Exception {
    try (LocalBus bus = new LocalBus();
        LocalNode node = new LocalNode(bus, new NodeName("n1"), folder, Patient::new);
        IpcClient slow =
            IpcClient.connect(
                ClientOptions.of(folder.resolve("n1").resolve("patient.sock"), "test", "test"),
                ClientListener.NONE)) {
      var answer = slow.requestAsync(Element.of("slow"));
      asked.await();
      assertEquals("quick", node.ask(Element.of("quick")).name());
      assertFalse(answer.isDone());
      answered.countDown();
      assertEquals("slow", answer.get(30, TimeUnit.SECONDS).name());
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
