package io.systole.daemons;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.cib.edit.PatchCodec;
import io.systole.cib.edit.Patchset;
import io.systole.daemons.runtime.ConnectionToRole;
import io.systole.daemons.runtime.EventLoop;
import io.systole.daemons.runtime.Role;
import io.systole.daemons.runtime.RoleContext;
import io.systole.daemons.runtime.RoleException;
import io.systole.daemons.scheduler.SchedulerRole;
import io.systole.ipc.ClientListener;
import io.systole.ipc.IpcClient;
import io.systole.ipc.IpcException;
import io.systole.ipc.IpcRequest;
import io.systole.testing.roles.MemoryCluster;
import io.systole.testing.roles.RoleNode;
import io.systole.testing.roles.Timeouts;
import io.systole.xml.Element;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Roles in this process, at real sockets. */
@Timeout(Timeouts.HANG_SECONDS)
class HostedRolesTest {

  @TempDir private Path folder;
  private RoleNode node;

  @BeforeEach
  void prepare() throws Exception {
    node = RoleNode.in(folder, "node1", new MemoryCluster());
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void aRoleAnswersPingsFromItsLoop() throws Exception {
    node.start(() -> new DummyRole("alpha"));
    try (IpcClient client = client("alpha")) {
      Element pong = client.request(Element.of("ping"));
      assertEquals("pong", pong.name());
      assertEquals("node1", pong.attribute("node", ""));
      assertEquals("test", pong.attribute("build", ""));
      assertEquals(Long.toString(ProcessHandle.current().pid()), pong.attribute("pid", ""));
    }
    node.stop("alpha");
    assertFalse(Files.exists(node.socket("alpha")));
  }

  @Test
  void aRoleIsServedOnce() throws Exception {
    node.start(() -> new DummyRole("alpha"));
    RoleException refused =
        assertThrows(RoleException.class, () -> node.start(() -> new DummyRole("alpha")));
    assertTrue(String.valueOf(refused.getMessage()).contains("is alive"));
  }

  @Test
  void aRoleThatCannotStartLeavesNothing() {

    RoleException refused = assertThrows(RoleException.class, () -> node.start(RefusingRole::new));
    assertEquals("no fuel; refuel", refused.getMessage());
    assertFalse(Files.exists(node.socket("refusing")));
  }

  @Test
  void whatARoleThrowsIsFatal() throws Exception {
    node.start(() -> new DummyRole("alpha"));
    try (IpcClient client = client("alpha")) {
      CompletableFuture<Element> unanswered = client.requestAsync(Element.of("crash"));
      assertEquals("told to crash", node.failures().next().getMessage());
      assertFalse(unanswered.isDone());
    }
  }

  @Test
  void aLinkComesBackWithTheOtherRole() throws Exception {
    LinkedRole linked = new LinkedRole("alpha");
    EventLoop loop = node.start(() -> linked).loop("linked");
    node.timers().await("retry of alpha");
    node.start(() -> new DummyRole("alpha")).timers().end("retry of alpha");
    assertEquals("connected", linked.heard.take());
    loop.post("ask", () -> linked.ask(Element.of("leave")));
    assertEquals("left", linked.heard.take());
    loop.post("ask", () -> linked.ask(Element.of("dance")));
    assertEquals("FAILED", linked.heard.take());

    node.stop("alpha");
    assertEquals("disconnected", linked.heard.take());
    loop.post("ask", () -> linked.ask(Element.of("leave")));
    assertEquals("ABSENT", linked.heard.take());

    node.start(() -> new DummyRole("alpha")).timers().skip("retry of alpha");
    assertEquals("connected", linked.heard.take());
  }

  @Test
  void theSchedulerAnswersWithAGraphAndRefusesWhatIsNoCib() throws Exception {
    node.start(SchedulerRole::new);
    try (IpcClient client = client(SchedulerRole.NAME)) {
      Element cib =
          Element.of("cib", "admin_epoch", "0", "epoch", "1", "num_updates", "0")
              .plus(
                  Element.of("configuration")
                      .withChildren(
                          ImmutableList.of(
                              Element.of("crm_config"),
                              Element.of("nodes"),
                              Element.of("resources"),
                              Element.of("constraints"))))
              .plus(Element.of("status"));
      Element graph = client.request(Element.of("schedule", "now", "0").plus(cib));
      assertEquals("transition_graph", graph.name());
      for (Element bad :
          ImmutableList.of(Element.of("schedule", "now", "0"), Element.of("schedule").plus(cib))) {
        IpcException refused = assertThrows(IpcException.class, () -> client.request(bad));
        assertEquals("bad-request", refused.error().code());
      }
      assertEquals(List.of(), node.failures().waiting());
    }
  }

  @Test
  void theSchedulerTakesPatchsetsFromTheClientWhoseCibItKeeps() throws Exception {
    Cib before = Cib.empty();
    Cib after = Cib.of(before.root().with("have-quorum", "1"));
    Element request = Element.of("schedule", "now", "0");
    Element diff = PatchCodec.write(Patchset.between(before, after));
    Element patch = request.with("digest", after.digest().toString()).plus(diff);
    node.start(SchedulerRole::new);
    try (IpcClient client = client(SchedulerRole.NAME);
        IpcClient other = client(SchedulerRole.NAME)) {
      assertOtherCib(client, patch);
      client.request(request.with("keep", "true").plus(before.root()));
      Element whole = other.request(request.plus(after.root()));
      assertOtherCib(other, patch);
      assertOtherCib(client, patch.with("digest", before.digest().toString()));
      assertEquals(whole, client.request(patch));
    }
  }

  private static void assertOtherCib(IpcClient client, Element request) {
    IpcException refused = assertThrows(IpcException.class, () -> client.request(request));
    assertEquals("other-cib", refused.error().code());
  }

  private IpcClient client(String role) throws IpcException {
    return node.connect(role, ClientListener.NONE);
  }

  /** Refuses every request. */
  private static final class RefusingRole implements Role {

    @Override
    public String name() {
      return "refusing";
    }

    @Override
    public void start(RoleContext context) throws RoleException {
      throw new RoleException("no fuel; refuel");
    }

    @Override
    public void requested(IpcRequest request) {}

    @Override
    public void stop() {}
  }

  /** Records the events of another role. */
  private static final class LinkedRole
      implements Role, ConnectionToRole.Listener, ConnectionToRole.ReplyHandler {

    private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();
    private final String other;
    private Optional<ConnectionToRole> link = Optional.empty();

    LinkedRole(String other) {
      this.other = other;
    }

    void ask(Element body) {
      link.orElseThrow().request(body, this);
    }

    @Override
    public String name() {
      return "linked";
    }

    @Override
    public void start(RoleContext context) {
      link = Optional.of(ConnectionToRole.open(context, other, this));
    }

    @Override
    public void requested(IpcRequest request) {}

    @Override
    public void stop() {
      link.ifPresent(ConnectionToRole::close);
    }

    @Override
    public void connected() {
      heard.add("connected");
    }

    @Override
    public void event(Element body) {
      heard.add(body.name());
    }

    @Override
    public void disconnected(IpcException reason) {
      heard.add("disconnected");
    }

    @Override
    public void replied(Element answer) {
      heard.add(answer.name());
    }

    @Override
    public void failed(IpcException reason) {
      heard.add(reason.kind().name());
    }
  }
}
