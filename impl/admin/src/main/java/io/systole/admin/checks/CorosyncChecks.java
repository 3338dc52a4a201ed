package io.systole.admin.checks;

import com.google.common.collect.ImmutableMap;
import com.google.common.net.InetAddresses;
import io.systole.cluster.corosync.CorosyncConf;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The checks that need only {@code corosync.conf}. */
record CorosyncChecks(CorosyncConf conf, Findings out) {
  /** With a shorter token timeout, a busy node is mistaken for a lost node. */
  private static final int SHORT_TOKEN_MILLIS = 500;

  /** A token timeout above this value is so slow that users notice a failure before the cluster. */
  private static final int LONG_TOKEN_MILLIS = 10_000;

  /**
   * Maps a platform to its least token timeout in ms. A live migration pauses a virtual machine,
   * and the timeout must be longer than that pause.
   */
  private static final ImmutableMap<String, Integer> TOKENS =
      ImmutableMap.of(
          "none", SHORT_TOKEN_MILLIS, "microsoft", 30_000, "amazon", 30_000, "google", 20_000);

  private static final int VIRTUAL_TOKEN_MILLIS = 5000;

  /** Runs the checks. {@code platform} is the output of {@code systemd-detect-virt}. */
  void check(String platform) throws CorosyncConf.MalformedException {
    nodes();
    times(platform);
    transport();
    quorum(conf.nodes().size());
  }

  private void nodes() throws CorosyncConf.MalformedException {
    if (conf.nodes().isEmpty()) {
      out.add(
          Check.NODELIST, "corosync.conf has no nodelist", "all nodes", "systole cluster setup");
    }
    Set<String> seen = new HashSet<>();
    for (CorosyncConf.Node node : conf.nodes()) {
      for (String own :
          Stream.concat(
                  Stream.of("nodeid " + node.id()),
                  node.name().map(name -> "name " + name).stream())
              .toList()) {
        if (!seen.add(own)) {
          edit(Check.NODELIST, "two nodes have the " + own, "a nodeid and a name for each node");
        }
      }
      if (node.name().isEmpty()) {
        edit(Check.NODELIST, "node " + node.id() + " has no name in corosync.conf", "name: NAME");
      } else if (!node.isNamed() && InetAddresses.isInetAddress(node.addresses().getFirst())) {
        edit(
            Check.NAME_RESOLUTION,
            "node " + node.id() + " has no name in corosync.conf, so its peers need a look-up",
            "name: " + node.name().get());
      }
      if (node.addresses().isEmpty()) {
        edit(Check.NODELIST, "node " + node.id() + " has no address", "ring0_addr: ADDRESS");
      } else if (node.addresses().size() == 1) {
        String second = node.links().containsKey(1) ? "ring0_addr" : "ring1_addr";
        edit(
            Check.SINGLE_LINK,
            "there is one link; with a second (" + second + ") a lost cable is no lost node",
            second + ": ADDRESS");
      }
    }
  }

  private void times(String platform) throws CorosyncConf.MalformedException {
    int token = conf.tokenMillis();
    int least = TOKENS.getOrDefault(platform, VIRTUAL_TOKEN_MILLIS);
    out.add(
        Check.DETECTION_TIME,
        String.format(
            Locale.ROOT,
            "a node that is lost is noticed after %.1f s, and the others agree"
                + " within %.1f s more (token, consensus)",
            token / 1000.0,
            conf.consensusMillis() / 1000.0),
        "",
        "");
    if (token < least) {
      edit(
          Check.TOKEN,
          "a token of "
              + token
              + " ms takes a busy node for a lost one (virtualization: "
              + platform
              + ")",
          "token: " + Math.max(least, 1000));
    } else if (token > Math.max(LONG_TOKEN_MILLIS, 2 * least)) {
      edit(
          Check.TOKEN,
          "a token of " + token + " ms makes failovers slow",
          "token: " + Math.max(least, 3000));
    }
    if (conf.consensusMillis() < token * 6 / 5) {
      edit(
          Check.CONSENSUS,
          "consensus is " + conf.consensusMillis() + " ms",
          "consensus: " + token * 6 / 5);
    }
  }

  private void transport() {
    String transport = conf.value("totem", "transport").orElse("knet");
    if (!transport.equals("knet") || conf.value("totem", "rrp_mode").isPresent()) {
      edit(
          Check.OLD_TRANSPORT,
          "the transport " + transport + " is configured as for Corosync 2",
          "transport: knet, and no rrp_mode");
    }
    boolean secure = conf.value("totem", "secauth").equals(Optional.of("on"));
    String hash = conf.value("totem", "crypto_hash").orElse(secure ? "sha256" : "none");
    if (conf.value("totem", "crypto_cipher").orElse(secure ? "aes256" : "none").equals("none")) {
      edit(
          Check.WEAK_CRYPTO,
          "the nodes' messages are not encrypted, and anyone in the network may" + " join",
          "crypto_cipher: aes256 and crypto_hash: sha256");
    } else if (hash.matches("none|md5|sha1")) {
      edit(Check.WEAK_CRYPTO, "messages are signed with " + hash, "crypto_hash: sha256");
    }
  }

  private void quorum(int nodes) {
    boolean arbiter = conf.values().containsKey("quorum.device.model");
    if (conf.value("quorum", "provider").filter("corosync_votequorum"::equals).isEmpty()) {
      edit(Check.QUORUM_PROVIDER, "corosync.conf has no quorum", "provider: corosync_votequorum");
    }
    if (nodes == 2 && !conf.twoNode() && !arbiter) {
      edit(Check.TWO_NODE_MISSING, "with two nodes neither goes on alone", "two_node: 1");
    }
    if (conf.twoNode() && (nodes != 2 || arbiter)) {
      edit(
          Check.TWO_NODE_WRONG,
          "two_node is set, but there are " + nodes + " nodes" + (arbiter ? " and a qdevice" : ""),
          "two_node: 0");
    }
    if (conf.twoNode() && conf.value("quorum", "wait_for_all").equals(Optional.of("0"))) {
      edit(
          Check.WAIT_FOR_ALL,
          "wait_for_all is 0, so a node that boots alone fences the other",
          "wait_for_all: 1");
    }
    conf.value("quorum", "expected_votes")
        .filter(votes -> !arbiter && !votes.equals(Integer.toString(nodes)))
        .ifPresent(votes ->
            edit(Check.EXPECTED_VOTES, "expected_votes is " + votes, "expected_votes: " + nodes));
  }

  private void edit(Check check, String found, String expected) {
    out.add(check, found, expected, "set " + expected + " in corosync.conf on all nodes");
  }
}
