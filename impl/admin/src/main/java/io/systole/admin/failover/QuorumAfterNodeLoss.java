package io.systole.admin.failover;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.admin.AdminException;
import io.systole.admin.shell.NodeShell;
import io.systole.kernel.NodeName;
import io.systole.node.config.NodeConfiguration;
import io.systole.node.config.NodeConfiguration.Member;
import io.systole.protocol.watchdog.QuorumConfiguration;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Predicts whether the other nodes keep quorum when one goes down.
 *
 * <p>Source: votequorum(5).
 */
public record QuorumAfterNodeLoss(
    NodeConfiguration.Engine engine, QuorumAfterNodeLoss.Count count) {

  /** With these options, Corosync lowers the needed votes as nodes leave. */
  private static final ImmutableSet<QuorumConfiguration.Option> LOWERING =
      ImmutableSet.of(
          QuorumConfiguration.Option.LAST_MAN_STANDING, QuorumConfiguration.Option.ALLOW_DOWNSCALE);

  /** Asks Corosync. Only it knows the votes needed for quorum, and a quorum device's vote. */
  @FunctionalInterface
  public interface Count {
    CorosyncVotes votes() throws AdminException;
  }

  public static QuorumAfterNodeLoss of(NodeConfiguration self) {
    String own = self.node().value();
    return new QuorumAfterNodeLoss(
        self.engine(), () -> CorosyncVotes.of(NodeShell.of(own, own, NodeShell.LONG)));
  }

  /**
   * The nodes whose loss would cost the quorum; empty if Corosync does not answer.
   *
   * @param voters the nodes whose engine runs
   */
  public static Optional<ImmutableList<String>> neededNodes(
      NodeConfiguration self, List<String> voters) {
    List<CorosyncVotes> asked = new ArrayList<>();
    QuorumAfterNodeLoss once =
        new QuorumAfterNodeLoss(
            self.engine(),
            () -> {
              if (asked.isEmpty()) {
                asked.add(of(self).count.votes());
              }
              return asked.getFirst();
            });
    ImmutableList.Builder<String> needed = ImmutableList.builder();
    try {
      for (String node : voters) {
        if (once.loss(voters, node).isPresent()) {
          needed.add(node);
        }
      }
      return Optional.of(needed.build());
    } catch (AdminException e) {
      // The query fails for users other than root.
      return Optional.empty();
    }
  }

  /** Describes the loss of quorum, if any. Fails if a needed query of Corosync fails. */
  public Optional<String> loss(ClusterState now, String node) throws AdminException {
    return loss(
        now.nodes().stream().filter(one -> one.isMember() && one.online()).map(Node::name).toList(),
        node);
  }

  private Optional<String> loss(List<String> online, String node) throws AdminException {
    long all = online.stream().mapToLong(this::votes).sum();
    long left = online.contains(node) ? all - votes(node) : all;
    QuorumConfiguration voting = engine.quorum().voting();
    if (voting.device().isPresent()) {
      CorosyncVotes running = count.votes();
      return shortage(running.present() - (all - left), running.quorum())
          .map(text -> text + "; check the quorum device");
    }
    if (!Collections.disjoint(voting.options(), LOWERING)) {
      CorosyncVotes running = count.votes();
      return shortage(left, running.quorum())
          .filter(_ -> !winsTie(left, running.expected(), online, node));
    }
    long expected = voting.expected();
    return left >= voting.quorum() || winsTie(left, expected, online, node)
        ? Optional.empty()
        : Optional.of(lenientFormat("%s of %s are left", left, expected));
  }

  private static Optional<String> shortage(long left, int needed) {
    return Optional.of(lenientFormat("%s of %s needed votes are left", left, needed))
        .filter(_ -> left < needed);
  }

  private boolean winsTie(long left, long expected, List<String> online, String lost) {
    return left == expected / 2
        && engine.quorum().tieBreakers().stream()
            .flatMap(id -> engine.members().stream().filter(member -> member.id() == id))
            .flatMap(member -> online.stream().filter(name -> is(member, name)))
            .limit(1)
            .anyMatch(breaker -> !breaker.equals(lost));
  }

  private int votes(String node) {
    return IntStream.range(0, engine.members().size())
        .filter(place -> is(engine.members().get(place), node))
        .map(engine.quorum().voting().nodeVotes()::get)
        .findFirst()
        .orElse(1);
  }

  private static boolean is(Member member, String name) {
    return NodeName.same(member.node().value(), name);
  }
}
