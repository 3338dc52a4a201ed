package io.systole.node.config;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Lists;
import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import io.systole.cluster.corosync.CorosyncConf;
import io.systole.cluster.jgroups.JGroupsOptions;
import io.systole.protocol.watchdog.NodeLossDelays;
import io.systole.protocol.watchdog.QuorumConfiguration;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The engine's quorum rules, and the delays until the engine reacts to the loss of a node.
 *
 * @param tieBreakers the node ids for {@code auto_tie_breaker}, by priority. If the cluster splits
 *     into equal halves, the first listed node that was a member decides. That node's half gets
 *     quorum
 */
public record EngineQuorum(
    QuorumConfiguration voting, NodeLossDelays times, ImmutableList<Long> tieBreakers) {

  /** The time until JGroups drops a silent node: its timeout, plus a second to verify the loss. */
  private static final Duration DETECTION = JGroupsOptions.DEFAULT_SILENCE.plusSeconds(1);

  private static final int DEFAULT_SYNC_MILLIS = 30_000;

  /**
   * The quorum rules and delays of JGroups. One node orders all messages. If that node is cut off,
   * it keeps delivering its own messages until it detects the loss. So {@code NodeLossDelays.lag},
   * the time that a lost node can keep acting, equals the detection time.
   */
  public static EngineQuorum embedded(int nodes, int expectedVotes, boolean twoNode) {
    return new EngineQuorum(
        new QuorumConfiguration(
            ImmutableList.copyOf(Collections.nCopies(nodes, 1)),
            Optional.of(expectedVotes),
            twoNode ? ImmutableSet.of(QuorumConfiguration.Option.TWO_NODE) : ImmutableSet.of(),
            Optional.empty()),
        new NodeLossDelays(DETECTION, DETECTION),
        ImmutableList.of());
  }

  /**
   * Reads the quorum rules from {@code corosync.conf}, and computes two delays: how long the
   * cluster stalls after losing a node, and how long the lost node can keep acting.
   *
   * <p>A lost node normally stops acting at once, because it lacks the token. A quorum device can
   * let the node keep its quorum for up to {@code sync_timeout}, which lengthens both delays.
   */
  public static EngineQuorum of(CorosyncConf conf) throws CorosyncConf.MalformedException {
    ImmutableSortedMap<String, String> values = conf.values();
    ImmutableList<Integer> votes =
        conf.nodes().stream()
            .map(node -> number(values, "nodelist.node" + node.id() + ".quorum_votes").orElse(1))
            .collect(ImmutableList.toImmutableList());
    ImmutableSet<QuorumConfiguration.Option> options =
        Arrays.stream(QuorumConfiguration.Option.values())
            .filter(option ->
                number(values, "quorum." + Ascii.toLowerCase(option.name())).orElse(0) > 0)
            .collect(ImmutableSet.toImmutableSet());
    Optional<QuorumConfiguration.QuorumDevice> device = device(values, votes.size());
    Duration lag = device.map(QuorumConfiguration.QuorumDevice::delay).orElse(Duration.ZERO);
    return new EngineQuorum(
        new QuorumConfiguration(
            votes,
            number(values, "quorum.expected_votes").filter(expected -> expected > 0),
            options,
            device),
        new NodeLossDelays(
            lag.plusMillis(conf.tokenMillis()).plusMillis(conf.consensusMillis()), lag),
        options.contains(QuorumConfiguration.Option.AUTO_TIE_BREAKER)
            ? tieBreakers(conf)
            : ImmutableList.of());
  }

  private static ImmutableList<Long> tieBreakers(CorosyncConf conf)
      throws CorosyncConf.MalformedException {
    ImmutableList<Long> ids =
        ImmutableList.sortedCopyOf(Lists.transform(conf.nodes(), CorosyncConf.Node::id));
    String choice = conf.values().getOrDefault("quorum.auto_tie_breaker_node", "lowest");
    return switch (choice) {
      case "lowest" -> ids;
      case "highest" -> ids.reverse();
      default ->
          Splitter.on(' ')
              .splitToStream(choice)
              .flatMap(word -> Stream.ofNullable(Longs.tryParse(word)))
              .collect(ImmutableList.toImmutableList());
    };
  }

  private static Optional<QuorumConfiguration.QuorumDevice> device(
      ImmutableSortedMap<String, String> values, int nodes) {
    if (!values.containsKey("quorum.device.model")) {
      return Optional.empty();
    }
    return Optional.of(
        new QuorumConfiguration.QuorumDevice(
            number(values, "quorum.device.votes").orElse(nodes - 1),
            Duration.ofMillis(
                number(values, "quorum.device.sync_timeout").orElse(DEFAULT_SYNC_MILLIS))));
  }

  private static Optional<Integer> number(ImmutableSortedMap<String, String> values, String key) {
    return Optional.ofNullable(values.get(key)).map(Ints::tryParse);
  }
}
