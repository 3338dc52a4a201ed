package io.systole.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.systole.admin.AdminException;
import io.systole.admin.Caller;
import io.systole.admin.access.ClusterClient;
import io.systole.admin.access.Session;
import io.systole.ipc.ConnectedClient;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcRequest;
import io.systole.ipc.IpcServer;
import io.systole.ipc.ServerHandler;
import io.systole.ipc.ServerOptions;
import io.systole.tools.command.ExitCode;
import io.systole.xml.Element;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A CIB manager's socket, at which the first change has an unknown outcome. */
final class ClusterClientTest {
  private final AtomicInteger changes = new AtomicInteger();
  @TempDir Path run;
  private IpcServer server;
  private ClusterClient client;

  private volatile IpcError refusal = new IpcError("unknown-outcome", "nodes came or went", "look");
  private volatile Optional<Element> outcome = Optional.empty();
  private volatile Element state = Element.of("cib-state", "synchronised", "true");

  @BeforeEach
  void open() throws Exception {
    server = IpcServer.open(ServerOptions.of(run.resolve("cib.sock"), "cib", "test"), this::answer);
    client = new ClusterClient(run);
  }

  @AfterEach
  void close() {
    client.close();
    server.close();
  }

  @Test
  void aSettingIsSentAgain() throws Exception {
    assertEquals("changed", client.modify("nodes", Element.of("node", "id", "1")).name());
    assertEquals(2, changes.get());
  }

  @Test
  void anyOtherChangeIsNotMadeTwice() {
    assertThrows(AdminException.class, () -> client.change(Element.of("change")));
    assertEquals(1, changes.get());
  }

  @ParameterizedTest
  @CsvSource({"changed, 1", "not-changed, 2"})
  void aChangeIsRepeatedOnlyIfTheNextTermLacksIt(String found, int sent) throws Exception {
    outcome = Optional.of(Element.of(found));
    assertEquals("changed", client.change(Element.of("change")).name());
    assertEquals(sent, changes.get());
  }

  @Test
  void aChangeWaitsForTheFencingAndIsSentAgain() throws Exception {
    List<String> notices = new ArrayList<>();
    refusal = new IpcError("awaits-fencing", "n2 is not fenced", "fence it");
    client.holdChanges(Optional.empty(), new Caller("test", _ -> "", false, notices::add));
    assertEquals("changed", client.change(Element.of("change")).name());
    assertEquals(List.of("Waiting up to 45 s: n2 is not fenced."), notices);
  }

  @Test
  @Tag("slow")
  void aChangeWhoseFencingDoesNotComeEndsWithTheCause() {
    refusal = new IpcError("awaits-fencing", "n2 is not fenced", "fence it");
    state = state.with("synchronised", "false");
    client.holdChanges(
        Optional.of(Duration.ofMillis(50)), new Caller("test", _ -> "", false, _ -> {}));
    AdminException failure =
        assertThrows(AdminException.class, () -> client.change(Element.of("change")));
    assertEquals(ExitCode.NO_QUORUM, ExitCode.of(failure));
    assertEquals(1, changes.get());
  }

  @Test
  @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void anAgentsChangeWaitsUntilItsOperationEnds() throws Exception {
    refusal = new IpcError("awaits-fencing", "n2 is not fenced", "fence it");
    state = state.with("synchronised", "false");
    BlockingQueue<IpcRequest> pauses = new LinkedBlockingQueue<>();
    List<String> notices = new ArrayList<>();
    client.holdChanges(
        Optional.empty(),
        new Caller(
            "test",
            _ -> "db",
            false,
            notice -> {
              notices.add(notice);
              pauses.element().peer().cutOff(refusal);
            }));
    try (IpcServer _ =
        IpcServer.open(
            ServerOptions.of(run.resolve("executor.sock"), "executor", "test"),
            request -> {
              pauses.add(request);
              request.reply(Element.of("timeout-paused", "operation", "monitor"));
            })) {
      assertThrows(AdminException.class, () -> client.change(Element.of("change")));
    }

    assertEquals(Element.of("pause-timeout", "rsc", "db"), pauses.element().body());
    assertEquals(ConnectedClient.WAITING_AGENT, pauses.element().peer().role());
    assertEquals(List.of("Waiting up to 86400 s: n2 is not fenced."), notices);
    assertEquals(1, changes.get());
  }

  @Test
  void aWatcherGetsThePresentCibBeforeTheNextOne() throws Exception {
    for (int i = 0; i < 100; i++) {
      BlockingQueue<String> seen = new LinkedBlockingQueue<>();
      client.watchCib(cib -> seen.add(cib.id()), () -> {});
      assertEquals("present", seen.poll());
      assertEquals("next", seen.poll(5, TimeUnit.MINUTES));
      client.close();
    }
  }

  /** The attribute manager confirms a change only to a caller that should wait, and late. */
  @ParameterizedTest
  @CsvSource({"db, false, update attributes", "db, true, update", "'', false, update"})
  void onlyAnAgentLeavesAnAttributeQueued(String resource, boolean awaits, String requests)
      throws Exception {
    BlockingQueue<String> asked = new LinkedBlockingQueue<>();
    Path file =
        Files.writeString(
            run.resolve("systole.xml"),
            "<systole cluster='c' node='n1' run='.'><engine type='jgroups'>"
                + "<member node='n1' id='1' address='127.0.0.1' port='7801'/></engine></systole>");
    Caller caller =
        new Caller(
            "a", name -> name.equals("OCF_RESOURCE_INSTANCE") ? resource : "", false, _ -> {});
    ServerHandler manager =
        request -> {
          asked.add(request.body().name());
          if (!request.body().is("update")) {
            request.reply(Element.of("attributes"));
          } else if (requests.equals("update")) {
            CompletableFuture.delayedExecutor(2500, TimeUnit.MILLISECONDS)
                .execute(() -> request.reply(Element.of("updated")));
          }
        };
    ServerOptions options = ServerOptions.of(run.resolve("attributes.sock"), "attributes", "test");
    try (IpcServer _ = IpcServer.open(options, manager);
        Session session = new Session(file, caller)) {
      if (awaits) {
        session.awaitAttributes();
      }
      session.cluster().setAttribute("n1", "master-db", "1");
      assertEquals(requests, String.join(" ", asked));
    }
  }

  private void answer(IpcRequest request) {
    if (request.body().is("subscribe") && changes.get() == 0) {
      request.reply(Element.of("cib", "id", "present"));
      request.peer().event(Element.of("cib-changed").plus(Element.of("cib", "id", "next")));
    } else if (request.body().is("change-outcome")) {
      outcome.ifPresentOrElse(request::reply, () -> request.fail(refusal));
    } else if (!request.body().is("change")) {
      request.reply(Element.of("cib"));
      request.peer().event(state);
    } else if (changes.incrementAndGet() == 1) {
      request.fail(refusal);
    } else {
      request.reply(Element.of("changed"));
    }
  }
}
