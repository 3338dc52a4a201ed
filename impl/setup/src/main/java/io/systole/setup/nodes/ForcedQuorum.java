package io.systole.setup.nodes;

import com.google.common.collect.ImmutableList;
import com.google.common.util.concurrent.Uninterruptibles;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.ClusterClient;
import io.systole.admin.access.Session;
import io.systole.admin.failover.CorosyncVotes;
import io.systole.admin.nodes.NodeFencing;
import io.systole.admin.status.ChangeStatus;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.store.StoreAdministration;
import io.systole.cib.values.Values;
import io.systole.node.config.NodeConfiguration;
import io.systole.setup.nodes.SetupProcedure.Step;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/**
 * Gives quorum to the running nodes. An administrator must have confirmed that all other nodes are
 * off.
 *
 * <p>Source: votequorum(5), corosync-quorumtool(8).
 *
 * @param local the machine on which the command runs
 * @param limit the longest time for each wait
 */
public record ForcedQuorum(Session session, NodeFilesAndUnits local, Duration limit) {

  /**
   * The nodes in the engine's configuration that are unreachable.
   *
   * @throws AdminException if a node is only partly down: its engine runs, but not its controller
   */
  public ImmutableList<String> absent() throws AdminException {
    List<Element> reachable = session.cluster().controllerState().children("node");
    if (reachable.isEmpty()) {
      throw new AdminException(
          Kind.UNAVAILABLE,
          "this node does not know yet which nodes run",
          "Try again in a moment.");
    }
    List<String> absent = new ArrayList<>(session.members());
    for (Element node : reachable) {
      String name = node.attribute("name", "");
      if (node.attribute("member", "").equals("false")) {
        throw new AdminException(
            Kind.UNSAFE,
            name + " is not off: its engine answers",
            "Nothing was changed. Start Systole there, or switch it off.");
      }
      absent.remove(name);
    }
    return ImmutableList.sortedCopyOf(absent);
  }

  /** The steps that let the cluster go on without the given unreachable nodes. */
  public SetupProcedure plan(List<String> absent) throws AdminException {
    boolean quorate = session.cluster().controllerState().attribute("quorate", "").equals("true");
    if (!quorate && !local.holds("test \"$(id -u)\" = 0")) {
      throw new AdminException(Kind.NOT_ALLOWED, "only root can give quorum", "Run this as root.");
    }
    ImmutableList.Builder<Step> steps = ImmutableList.builder();
    for (String node : absent) {
      steps.add(
          new Step(
              "confirm that " + node + " is off",
              () -> NodeFencing.confirm(session, node, session.caller().command())));
    }
    if (!quorate) {
      steps.add(new Step("give the running nodes quorum", this::giveQuorum));
    }
    steps.add(new Step("wait until the cluster takes changes", this::awaitChanges));
    if (session.configuration().coordination().isPresent()) {
      steps.add(new Step("let the store go on with the newest copy in reach", this::acceptStore));
    }
    return new SetupProcedure(
        steps.build(),
        ImmutableList.of(
            "start "
                + String.join(", ", absent)
                + " only when the network to this node works, or services may run twice"));
  }

  private void giveQuorum() throws AdminException {
    if (session.configuration().engine().type() != NodeConfiguration.EngineType.COROSYNC) {
      throw new AdminException(
          Kind.CONFIGURATION,
          "the embedded engine reads its expected votes only at its start",
          "On the running nodes, set expected-votes in systole.xml to their number and two-node to"
              + " false, and restart Systole.");
    }
    // Cancel wait_for_all before lowering the expected votes, because cancelling resets the
    // expected votes to the configured value.
    if (local.holds("corosync-cmapctl -g runtime.votequorum.wait_for_all_status | grep '= 1$'")) {
      String _ = local.must("corosync-cmapctl -s quorum.cancel_wait_for_all u8 1");
    }
    CorosyncVotes votes = CorosyncVotes.of(local.shell());
    if (votes.present() < votes.quorum()) {
      String _ = local.must("corosync-quorumtool -e " + votes.present());
    }
  }

  private void awaitChanges() throws AdminException {
    CountDownLatch taken = new CountDownLatch(1);
    try (ClusterClient client = session.cluster()) {
      client.watchCib(
          cib -> {
            if (Values.isTrue(cib.attribute("have-quorum", ""))
                && ClusterStatus.of(cib).dc().isPresent()
                && ChangeStatus.obstacle(cib).isEmpty()) {
              taken.countDown();
            }
          },
          () -> {});
      if (!Uninterruptibles.awaitUninterruptibly(taken, limit)) {
        throw new AdminException(
            Kind.TIMEOUT, "the cluster still takes no changes", "'systole status' shows why.");
      }
    }
  }

  private void acceptStore() throws AdminException {
    StoreAdministration store = new StoreAdministration(session);
    store.awaitStart(limit);
    if (store.status().waiting().isPresent()) {
      long _ = store.accept();
    }
  }
}
