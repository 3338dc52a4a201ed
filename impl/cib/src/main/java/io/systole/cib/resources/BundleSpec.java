package io.systole.cib.resources;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Ints;
import com.google.common.primitives.UnsignedBytes;
import io.systole.cib.values.Values;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;

/**
 * The settings of a bundle (Pacemaker Explained, "Bundles"). A replica is one of its containers.
 *
 * @param xml the element {@code bundle}
 * @param engine the element {@code docker}, {@code podman} or {@code rkt}
 * @param network the element {@code network}; an empty element if the bundle has none
 * @param addresses one IP address per replica, or an empty list
 */
public record BundleSpec(
    Element xml, Element engine, Element network, ImmutableList<String> addresses) {

  private static final ImmutableList<String> ENGINES = ImmutableList.of("docker", "podman", "rkt");
  static final String CONTROL_PORT = "3121";

  /** Reads a bundle. Returns empty if it names no container engine. */
  public static Optional<BundleSpec> of(Element bundle) {
    return ENGINES.stream()
        .flatMap(name -> bundle.child(name).stream())
        .findFirst()
        .map(engine -> of(bundle, engine));
  }

  private static BundleSpec of(Element bundle, Element engine) {
    Element network = bundle.child("network").orElse(Element.of("network"));
    String first = network.attribute("ip-range-start", "");
    ImmutableList<String> addresses =
        first.isEmpty() ? ImmutableList.of() : addresses(first, replicas(engine));
    return new BundleSpec(bundle, engine, network, addresses);
  }

  private static ImmutableList<String> addresses(String first, int count) {
    ImmutableList.Builder<String> addresses = ImmutableList.builder();
    String address = first;
    for (int i = 0; i < count; i++) {
      addresses.add(address);
      address = next(address);
    }
    return addresses.build();
  }

  /** The next IPv4 address. Addresses that end in .255 or .0 are skipped. */
  private static String next(String address) {
    List<String> parts = Splitter.on('.').splitToList(address);
    if (parts.size() != 4) {
      return address;
    }
    int number = 0;
    for (String part : parts) {
      number = number * 256 + Values.integer(Optional.of(part), 0);
    }
    int next = (number & 0xff) < 254 ? number + 1 : (number | 0xff) + 2;
    return UnsignedBytes.join(".", Ints.toByteArray(next));
  }

  private static int replicas(Element engine) {
    int wanted = Values.integer(engine.attribute("replicas"), promotedMax(engine));
    return Math.max(1, wanted);
  }

  private static int promotedMax(Element engine) {
    return Math.max(
        0,
        Values.integer(engine.attribute("promoted-max").or(() -> engine.attribute("masters")), 0));
  }

  public String id() {
    return xml.id();
  }

  public int replicas() {
    return replicas(engine);
  }

  public int promotedMax() {
    return promotedMax(engine);
  }

  /** The number of replicas that one node may run. More than one requires IP addresses. */
  public int perHost() {
    int wanted = Math.max(1, Values.integer(engine.attribute("replicas-per-host"), 1));
    return addresses.isEmpty() ? 1 : wanted;
  }

  /** Returns the resource that the cluster manages inside the containers, if any. */
  public Optional<Element> content() {
    return xml.child("primitive");
  }

  /** Whether the containers run a primitive, and have an address or port for a connection. */
  public boolean connected() {
    boolean reachable = !addresses.isEmpty() || hasOwnPort();
    return content().isPresent() && reachable;
  }

  /** Whether the bundle sets {@code control-port}, the port for connections to its containers. */
  public boolean hasOwnPort() {
    return network.has("control-port");
  }

  public String controlPort() {
    return network.attribute("control-port", CONTROL_PORT);
  }

  /** The name of the guest node in the container with this number, and of its connection. */
  public String nodeName(int replica) {
    return id() + "-" + replica;
  }

  public String containerName(int replica) {
    return id() + "-" + engine.name() + "-" + replica;
  }

  public Optional<String> address(int replica) {
    return addresses.isEmpty() ? Optional.empty() : Optional.of(addresses.get(replica));
  }
}
