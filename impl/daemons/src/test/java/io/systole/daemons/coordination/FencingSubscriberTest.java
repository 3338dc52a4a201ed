package io.systole.daemons.coordination;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.coordination.StoreServer;
import io.systole.coordination.replica.StoreEffect;
import io.systole.coordination.replica.StoreReplica;
import io.systole.coordination.store.Store;
import io.systole.coordination.wire.EtcdWire.GrantRequest;
import io.systole.coordination.wire.ReplicaWire.Listing;
import io.systole.coordination.wire.ReplicaWire.ReplicaMessage;
import io.systole.coordination.wire.StoreWire.StoreCommand;
import io.systole.daemons.controller.PlayedDaemon;
import io.systole.daemons.runtime.RoleContext;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import io.systole.testing.roles.MemoryCluster;
import io.systole.testing.roles.RoleNode;
import io.systole.testing.roles.Timeouts;
import io.systole.xml.Element;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The store of n1 has one lease of n1, n2 and n3 each. The replicas of n2 and n3 joined an hour ago
 * and are gone. Each test ends with a fencing of n3, whose effect shows that all before it was
 * handled.
 */
class FencingSubscriberTest implements StoreServer.World {
  private static final NodeName SELF = new NodeName("n1");
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration BEFORE_THE_JOIN = Duration.ofHours(2);

  private static final Element SUCCESS =
      Element.of("fenced", "target", "n2", "action", "reboot", "status", "ok", "started", "1");

  private final StoreServer server =
      new StoreServer(
          new StoreReplica(SELF, 1 << 20),
          Listing.newBuilder().addNodes(SELF.value()).build(),
          this);
  private final CompletableFuture<Set<Long>> leasesAtTheEnd = new CompletableFuture<>();
  private final Random random = new Random(1);
  private Duration now = Duration.ZERO;
  private RoleNode own;
  private PlayedDaemon fencer;
  private FencingSubscriber news;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    own = RoleNode.in(folder, SELF.value(), new MemoryCluster());
    RoleContext context = own.context("test");
    fencer = new PlayedDaemon(own, "fencer");
    own.onLoop(() -> {
      server.viewChanged(view(1, SELF, new NodeName("n2"), new NodeName("n3")));
      now = Duration.ofHours(1);
      server.viewChanged(view(2, SELF));
      for (int node = 1; node <= 3; node++) {
        GrantRequest.Builder lease = GrantRequest.newBuilder().setID(node).setTTL(60);
        var _ = server.submit(StoreCommand.newBuilder().setNode("n" + node).setGrant(lease));
      }
      return true;
    });
    news = own.onLoop(() -> new FencingSubscriber(context, server));
  }

  @AfterEach
  void stop() throws Exception {
    own.onLoop(() -> {
      news.close();
      return true;
    });
    fencer.close();
    own.close();
  }

  @Test
  void aConfirmedFencingEndsTheLeasesOfItsTargetWhateverItsDates() throws Exception {
    subscribe();
    report(age("n2", MINUTE).with("action", "off"));
    assertEquals(Set.of(1L), remainingLeases());
  }

  @Test
  void anEngineThatHasReturnedWithoutItsDaemonsHoldsNoLease() throws Exception {
    subscribe();
    report(age("n2", MINUTE).with("returned", "true"));
    assertEquals(Set.of(1L), remainingLeases());
  }

  @Test
  void noOtherOperationEndsALease() throws Exception {
    subscribe();
    fencer.tell(SUCCESS.with("status", "failed"));
    report();
    report(age("n2", MINUTE).with("action", "on"), age("n1", MINUTE), age("remote1", MINUTE));
    assertEquals(Set.of(1L, 2L), remainingLeases());
  }

  @Test
  void aFencingThatBeganBeforeTheReplicaJoinedEndsNoLease() throws Exception {
    subscribe();
    report(age("n2", BEFORE_THE_JOIN));
    assertEquals(Set.of(1L, 2L), remainingLeases());
  }

  @Test
  void aMissedFencingCountsAfterANewConnection() throws Exception {
    subscribe();
    fencer.close();
    fencer = new PlayedDaemon(own, "fencer");
    subscribe(age("n2", MINUTE));
    assertEquals(Set.of(1L), remainingLeases());
  }

  @Override
  public Duration now() {
    return now;
  }

  @Override
  public long epochMillis() {
    return now.toMillis();
  }

  @Override
  public long draw() {
    return random.nextLong();
  }

  @Override
  public void send(NodeName to, ReplicaMessage message) {
    // The other replicas are gone.
  }

  @Override
  public void setAside(Store displaced) {
    throw new AssertionError("a single replica has no other copy");
  }

  @Override
  public ImmutableList<String> warnings() {
    return ImmutableList.of();
  }

  @Override
  public void save(StoreEffect.Save save) {
    own.loop("test")
        .execute(() -> {
          server.saved(save);
          Set<Long> leases = server.committed().leases().keySet();
          if (!leases.isEmpty() && !leases.contains(3L)) {
            leasesAtTheEnd.complete(leases);
          }
        });
  }

  private void subscribe(Element... ages) throws InterruptedException {
    fencer.answer("subscribe", Element.of("ok"));
    answer(ages);
  }

  private void report(Element... ages) throws InterruptedException {
    fencer.tell(SUCCESS);
    answer(ages);
  }

  private void answer(Element... ages) throws InterruptedException {
    fencer.answer(
        "valid-fencings", Element.of("fencing-ages").withChildren(ImmutableList.copyOf(ages)));
  }

  private Set<Long> remainingLeases() throws Exception {
    report(age("n3", MINUTE));
    return Timeouts.await(leasesAtTheEnd);
  }

  private static Element age(String target, Duration began) {
    return Element.builder("fencing-age")
        .attributes("target", target, "action", "reboot", "ended-millis", "0", "returned", "false")
        .attribute("began-millis", began.toMillis())
        .build();
  }

  private static View view(long number, NodeName... nodes) {
    ImmutableSortedSet<NodeName> all = ImmutableSortedSet.copyOf(nodes);
    return new View(new ViewId(number, SELF), all, all, 1, true);
  }
}
