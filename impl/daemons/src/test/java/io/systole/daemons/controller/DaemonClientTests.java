package io.systole.daemons.controller;

import io.systole.daemons.runtime.RoleContext;
import io.systole.ipc.IpcException;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.node.journal.EventJournal;
import io.systole.protocol.controller.ControllerEvent;
import io.systole.testing.roles.Inbox;
import io.systole.testing.roles.MemoryCluster;
import io.systole.testing.roles.RoleNode;
import io.systole.testing.roles.Timeouts;
import io.systole.xml.Element;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * The controller's clients with one daemon, which the test plays. The simulation sees a mistake of
 * a client only if it breaks a promise, and the machines make up for many. So these tests compare
 * each effect with its request, and each answer with its event.
 */
abstract class DaemonClientTests {

  static final NodeName SELF = new NodeName("n1");
  static final NodeName OTHER = new NodeName("n2");
  static final Epoch EPOCH = new Epoch(7, SELF);

  final Inbox<ControllerEvent> heard = new Inbox<>();
  PlayedDaemon daemon;
  DaemonClients clients;

  private final String role;
  private RoleNode node;

  DaemonClientTests(String role) {
    this.role = role;
  }

  @BeforeEach
  void open(@TempDir Path folder) throws Exception {
    node = RoleNode.in(folder, SELF.value(), new MemoryCluster());
    RoleContext context = node.context("test");
    daemon = play();
    clients =
        new DaemonClients(
            context,
            (event, _) -> heard.add(event),
            new AlertSender(context),
            new EventRecorder(context, EventJournal.NONE));
    onLoop(clients::open);
  }

  @AfterEach
  void close() {
    onLoop(clients::close);
    node.close();
    daemon.close();
  }

  PlayedDaemon play() throws IpcException {
    return new PlayedDaemon(node, role);
  }

  /** Returns when the controller's loop has done that. */
  void onLoop(Runnable work) {
    CompletableFuture.runAsync(work, node.loop("test"))
        .orTimeout(Timeouts.HANG_SECONDS, TimeUnit.SECONDS)
        .join();
  }

  /** A message under {@link #EPOCH}. */
  static Element underEpoch(String name, String... attributes) {
    return Element.builder(name)
        .attributes("epoch", "7", "coordinator", "n1")
        .attributes(attributes)
        .build();
  }
}
