package io.systole.cluster.corosync;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.net.InetAddresses;
import com.google.common.primitives.Longs;
import io.systole.cluster.corosync.CorosyncConf.MalformedException;
import io.systole.kernel.NodeName;
import java.net.Inet4Address;
import java.util.Map;
import java.util.Optional;

/**
 * One node of the nodelist, from the file or from the running Corosync. It derives the name and the
 * id if the entry lacks them.
 *
 * @param values the entry's values by key, such as {@code nodeid}
 * @param clearsHighBit the setting {@code totem.clear_node_high_bit}
 */
record NodeEntry(Map<String, String> values, boolean clearsHighBit, HostResolver hosts) {

  /** The most network links per node in Corosync's knet transport. Link numbers can have gaps. */
  static final int MAX_LINKS = 8;

  private static final long MAX_ID = 0xffff_ffffL;

  CorosyncConf.Node node() throws MalformedException {
    ImmutableSortedMap.Builder<Integer, String> found = ImmutableSortedMap.naturalOrder();
    for (int link = 0; link < MAX_LINKS; link++) {
      String address = values.get(addressKey(link));
      if (address != null) {
        found.put(link, address);
      }
    }
    ImmutableSortedMap<Integer, String> links = found.buildOrThrow();
    long id = id();
    Optional<String> given = value("name");
    Optional<String> name = given.or(() -> links.values().stream().findFirst().flatMap(this::name));
    try {
      var _ = name.map(NodeName::new);
    } catch (IllegalArgumentException e) {
      throw new MalformedException("node " + id + ": " + e.getMessage());
    }
    return new CorosyncConf.Node(name, given.isPresent(), id, links);
  }

  static String addressKey(int link) {
    return "ring" + link + "_addr";
  }

  /** The node's {@code nodeid}, or else the IPv4 address of link 0 read as a number. */
  long id() throws MalformedException {
    Optional<Long> id =
        values.containsKey("nodeid")
            ? value("nodeid").map(Longs::tryParse)
            : value(addressKey(0))
                .flatMap(
                    at -> InetAddresses.isInetAddress(at) ? Optional.of(at) : hosts.addressOf(at))
                .map(InetAddresses::forString)
                .filter(Inet4Address.class::isInstance)
                .map(InetAddresses::coerceToInteger)
                .map(bits -> bits & (clearsHighBit ? Integer.MAX_VALUE : MAX_ID));
    return id.filter(number -> number >= 1 && number <= MAX_ID)
        .orElseThrow(() ->
            new MalformedException(
                "a node of the nodelist has no nodeid; give each a number from 1 upwards"));
  }

  /**
   * Derives a node's name from its address, as Pacemaker does. A host name is used unchanged, and
   * an IP address is resolved to a name. For this machine's own IP address, the result is its host
   * name. But the result is empty if peers would resolve that address to a different name.
   */
  private Optional<String> name(String address) {
    if (!InetAddresses.isInetAddress(address)) {
      return Optional.of(address);
    }
    String own = hosts.ownName();
    Optional<String> found =
        hosts
            .nameOf(address)
            .map(name -> own.contains(".") ? name : Splitter.on('.').splitToList(name).getFirst());
    if (!hosts.isOwn(address)) {
      return found;
    }
    boolean seenByPeers = !InetAddresses.forString(address).isLoopbackAddress();
    return seenByPeers && found.filter(name -> !name.equals(own)).isPresent()
        ? Optional.empty()
        : Optional.of(own);
  }

  private Optional<String> value(String key) {
    return Optional.ofNullable(values.get(key));
  }
}
