package io.systole.setup.nodes;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.kernel.NodeName;
import java.util.List;

/**
 * The settings of a new cluster on Corosync.
 *
 * @param self the node whose files are written
 * @param tokenMillis Corosync's token timeout, after which a silent node counts as lost
 */
public record NewClusterSettings(
    String cluster, NodeName self, ImmutableList<Place> nodes, int tokenMillis) {

  /** A node with one address for each of Corosync's network links. */
  public record Place(NodeName node, ImmutableList<String> addresses) {}

  /** Parses a list of nodes in the form {@code NAME=ADDRESS[+ADDRESS],...}. */
  public static ImmutableList<Place> places(String text) throws AdminException {
    ImmutableList.Builder<Place> places = ImmutableList.builder();
    for (String part : Splitter.on(',').split(text)) {
      List<String> sides = Splitter.on('=').limit(2).splitToList(part);
      if (sides.size() != 2 || sides.get(1).isEmpty()) {
        throw AdminException.usage(
            "'" + part + "' is no node",
            "Give NAME=ADDRESS, or NAME=ADDRESS+ADDRESS for two links.");
      }
      try {
        NodeName name = new NodeName(sides.get(0));
        if (!name.isHostName()) {
          throw AdminException.usage(
              "'" + name + "' can't be the name of a machine",
              "Use letters, digits, '-', '.' and '_', and begin with a letter or digit.");
        }
        places.add(new Place(name, addresses(sides.get(1))));
      } catch (IllegalArgumentException e) {
        throw AdminException.usage(part + ": " + e.getMessage(), "Give NAME=ADDRESS.");
      }
    }
    ImmutableList<Place> all = places.build();
    if (all.stream().map(place -> place.addresses().size()).distinct().count() > 1) {
      throw AdminException.usage(
          "the nodes have different numbers of addresses", "Give each one address a link.");
    }
    if (all.stream().map(Place::node).distinct().count() < all.size()) {
      throw AdminException.usage("a name is given twice", "Give each node a name of its own.");
    }
    return all;
  }

  /** Returns the name, or fails if {@code corosync.conf} cannot hold it as a cluster's name. */
  public static String clusterName(String name) throws AdminException {
    if (!name.matches("[^\\p{Cc}{}]+") || !name.strip().equals(name)) {
      throw AdminException.usage(
          "'" + name + "' can't be the name of a cluster", "Use letters, digits, '-' and '_'.");
    }
    return name;
  }

  private static ImmutableList<String> addresses(String text) throws AdminException {
    ImmutableList<String> addresses = ImmutableList.copyOf(Splitter.on('+').split(text));
    for (String address : addresses) {
      if (!address.matches("[\\w:][\\w.:%-]*")) {
        throw AdminException.usage(
            "'" + address + "' is no address", "Give an IP address or a host name.");
      }
    }
    return addresses;
  }

  public String corosyncConf() {
    StringBuilder text = new StringBuilder();
    text.append("# Written by 'systole cluster setup'. The same file belongs on all nodes.\n");
    text.append("totem {\n  version: 2\n  cluster_name: ").append(cluster);
    text.append("\n  transport: knet\n  crypto_cipher: aes256\n  crypto_hash: sha256\n  token: ");
    text.append(tokenMillis).append("\n  token_coefficient: 0\n}\n\n");
    text.append("quorum {\n  provider: corosync_votequorum\n");
    text.append(nodes.size() == 2 ? "  two_node: 1\n}\n\n" : "}\n\n");
    text.append("logging {\n  to_logfile: yes\n  logfile: /var/log/corosync/corosync.log\n");
    text.append("  to_syslog: yes\n  timestamp: hires\n}\n\nnodelist {\n");
    int id = 0;
    for (Place place : nodes) {
      text.append("  node {\n    name: ").append(place.node());
      text.append("\n    nodeid: ").append(++id).append('\n');
      for (int link = 0; link < place.addresses().size(); link++) {
        text.append("    ring").append(link).append("_addr: ").append(place.addresses().get(link));
        text.append('\n');
      }
      text.append("  }\n");
    }
    return text.append("}\n").toString();
  }
}
