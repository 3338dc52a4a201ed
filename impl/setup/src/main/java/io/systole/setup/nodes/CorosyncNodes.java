package io.systole.setup.nodes;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import com.google.common.net.InetAddresses;
import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.cluster.corosync.CorosyncConf;
import io.systole.kernel.NodeName;
import io.systole.node.config.EngineQuorum;
import io.systole.protocol.watchdog.QuorumConfiguration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The nodes and votes in a {@code corosync.conf}. Adding or removing a node edits only those keys
 * that a running Corosync can reload.
 *
 * <p>Source: votequorum(5), corosync.conf(5), corosync-qdevice(8).
 */
record CorosyncNodes(CorosyncConfEditor text) {

  /** The highest node id that Corosync's transport knet allows. */
  private static final int MAX_NODE_ID = 65_535;

  private static final String VERSION = "totem.config_version";

  static CorosyncNodes of(byte[] file) throws AdminException {
    return new CorosyncNodes(CorosyncConfEditor.of(file));
  }

  Optional<CorosyncConf.Node> node(String name) throws AdminException {
    return text.nodes().stream()
        .filter(node -> NodeName.same(node.name().orElse(""), name))
        .findFirst();
  }

  ImmutableList<String> names() throws AdminException {
    return text.nodes().stream()
        .flatMap(node -> node.name().stream())
        .collect(ImmutableList.toImmutableList());
  }

  /**
   * A copy with one more node; unchanged if the node is listed already.
   *
   * @param highestId the highest id of the other nodes in the CIB. The new node gets a higher id
   */
  CorosyncNodes with(NewClusterSettings.Place place, int highestId) throws AdminException {
    Optional<CorosyncConf.Node> known = node(place.node().value());
    if (known.isPresent()) {
      if (!known.get().addresses().equals(place.addresses())
          || !known.get().name().equals(Optional.of(place.node().value()))) {
        throw new AdminException(
            Kind.EXISTS,
            String.format(
                Locale.ROOT,
                "the cluster has the node %s=%s",
                known.get().name().orElseThrow(),
                String.join("+", known.get().addresses())),
            "A reload cannot change a node. Remove it, and add it again.");
      }
      return this;
    }
    checkAddresses(place);
    long id = Math.max(text.highestId(), highestId) + 1;
    if (id > MAX_NODE_ID || id < 1) {
      throw new AdminException(
          Kind.CONFIGURATION,
          "the next nodeid would be above " + MAX_NODE_ID,
          "Add the node to corosync.conf with a free nodeid, and run this command again.");
    }
    return new CorosyncNodes(text.withNode(place, id)).withQuorum(1);
  }

  CorosyncNodes without(String name) throws AdminException {
    Optional<CorosyncConf.Node> node = node(name);
    if (node.isEmpty()) {
      return this;
    }
    for (String key : List.of("quorum.auto_tie_breaker_node", "quorum.device.net.tie_breaker")) {
      List<String> ids =
          Splitter.on(' ').omitEmptyStrings().splitToList(text.value(key).orElse(""));
      if (ids.equals(List.of(Long.toString(node.get().id())))) {
        throw new AdminException(
            Kind.UNSAFE,
            name + " breaks ties: " + key + " of corosync.conf names it",
            "Name another node there on all nodes, and restart one after another.");
      }
    }
    return new CorosyncNodes(text.withoutNode(node.get().id())).withQuorum(-votes(name));
  }

  int votes(String name) throws AdminException {
    return node(name)
        .map(node -> number("nodelist.node" + node.id() + ".quorum_votes").orElse(1))
        .orElse(0);
  }

  int quorum() throws AdminException {
    return Math.toIntExact(voting().quorum());
  }

  QuorumConfiguration voting() throws AdminException {
    try {
      return EngineQuorum.of(text.conf()).voting();
    } catch (CorosyncConf.MalformedException e) {
      throw new AdminException(Kind.CONFIGURATION, "corosync.conf: " + e.getMessage(), "");
    }
  }

  boolean hasDevice() {
    return text.value("quorum.device.model").isPresent();
  }

  ImmutableList<String> warnings() throws AdminException {
    int nodes = text.nodes().size();
    if (splitsEvenly() && nodes % 2 == 1) {
      return ImmutableList.of(
          String.format(
              Locale.ROOT,
              "the quorum device uses ffsplit, which is for an even number of nodes; with %d, the"
                  + " cluster depends on the arbiter when a node is lost",
              nodes));
    }
    return text.conf().twoNode()
        ? ImmutableList.of(
            "two nodes fence each other when they lose contact; give one fence device a delay, or"
                + " add a quorum device")
        : ImmutableList.of();
  }

  /** The values that differ in the other file, as diff lines that begin with - and +. */
  ImmutableList<String> difference(CorosyncNodes other) {
    Map<String, String> before = text.conf().values();
    Map<String, String> after = other.text.conf().values();
    ImmutableList.Builder<String> lines = ImmutableList.builder();
    for (String key : ImmutableSortedSet.copyOf(Sets.union(before.keySet(), after.keySet()))) {
      if (!text.value(key).equals(other.text.value(key))) {
        text.value(key).ifPresent(value -> lines.add("- " + key + ": " + value));
        other.text.value(key).ifPresent(value -> lines.add("+ " + key + ": " + value));
      }
    }
    return lines.build();
  }

  /** The first key in which two files differ, apart from their versions. */
  Optional<String> firstDifference(CorosyncNodes other) {
    var difference = Maps.difference(text.conf().values(), other.text.conf().values());
    return Sets.union(
            difference.entriesDiffering().keySet(),
            Sets.union(
                difference.entriesOnlyOnLeft().keySet(), difference.entriesOnlyOnRight().keySet()))
        .stream()
        .filter(key -> !key.equals(VERSION))
        .findFirst();
  }

  private void checkAddresses(NewClusterSettings.Place place) throws AdminException {
    for (CorosyncConf.Node node : text.nodes()) {
      if (node.addresses().size() != place.addresses().size()) {
        throw AdminException.usage(
            String.format(
                Locale.ROOT,
                "the nodes have %d addresses each, and %s has %d",
                node.addresses().size(),
                place.node(),
                place.addresses().size()),
            "Give one address per link: NAME=ADDRESS+ADDRESS.");
      }
      for (int link = 0; link < place.addresses().size(); link++) {
        String address = place.addresses().get(link);
        String other = node.addresses().get(link);
        if (node.addresses().contains(address)) {
          throw new AdminException(
              Kind.EXISTS,
              address + " is an address of " + node.name().orElse("node " + node.id()),
              "Give the new node's own address.");
        }
        if (InetAddresses.isInetAddress(address)
            && InetAddresses.isInetAddress(other)
            && address.contains(":") != other.contains(":")) {
          throw AdminException.usage(
              address + " and " + other + " are of different IP versions",
              "All addresses of a link need the same version.");
        }
      }
    }
  }

  /**
   * Adapts the quorum settings to a changed node list.
   *
   * @param votes the change in the nodes' total votes; negative after a removal
   */
  private CorosyncNodes withQuorum(int votes) throws AdminException {
    CorosyncConfEditor next = text;
    int count = text.nodes().size();
    boolean breaksTies =
        hasDevice()
            || number("quorum.auto_tie_breaker").orElse(0) > 0
            || number("quorum.last_man_standing").orElse(0) > 0;
    Optional<String> twoNode = count == 2 && !breaksTies ? Optional.of("1") : Optional.empty();
    next = next.withValue("quorum", "two_node", twoNode);
    int deviceChange = 0;
    if (splitsEvenly()) {
      // With ffsplit, the quorum device must have exactly 1 vote. By default it gets nodes - 1.
      next = next.withValue("quorum.device", "votes", Optional.of("1"));
    } else if (text.value("quorum.device.net.algorithm").equals(Optional.of("lms"))) {
      next = next.withValue("quorum.device", "votes", Optional.empty());
      deviceChange = votes;
    }
    Optional<Integer> expected = number("quorum.expected_votes").filter(given -> given > 0);
    if (expected.isPresent()) {
      int changed = Math.max(1, expected.get() + votes + deviceChange);
      next = next.withValue("quorum", "expected_votes", Optional.of(Integer.toString(changed)));
    }
    Optional<Long> version = text.value(VERSION).map(Longs::tryParse).filter(given -> given > 0);
    if (version.isPresent()) {
      next = next.withValue("totem", "config_version", version.map(v -> Long.toString(v + 1)));
    }
    return new CorosyncNodes(next);
  }

  private boolean splitsEvenly() {
    return text.value("quorum.device.model").equals(Optional.of("net"))
        && text.value("quorum.device.net.algorithm").orElse("ffsplit").equals("ffsplit");
  }

  private Optional<Integer> number(String key) {
    return text.value(key).map(Ints::tryParse);
  }
}
