package io.systole.protocol.controller;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.systole.cib.Cib;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.OptionValues;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.xml.Digest;
import java.util.Comparator;
import java.util.Optional;

/**
 * The controller's knowledge of the daemons on its node.
 *
 * @param connected those that answer
 * @param cib the newest that the CIB manager sent
 * @param cibAtSeconds when it arrived, since 1970
 * @param synchronised whether the CIB manager takes changes
 * @param attributes all node attributes; empty while the attribute manager has not sent them
 * @param pushed the devices last sent to the fencer, and under which epoch
 * @param questions how often the scheduler was asked
 * @param held the configuration as it would be after the changes that wait for a fencing
 */
public record LocalDaemons(
    ImmutableSortedSet<Service> connected,
    Cib cib,
    long cibAtSeconds,
    boolean synchronised,
    Optional<ImmutableSortedMap<NodeName, ImmutableSortedMap<String, String>>> attributes,
    Optional<Pushed> pushed,
    long questions,
    Optional<Cib> held) {

  /**
   * The devices that were sent to the fencer.
   *
   * @param from the CIB in which the devices were last looked up
   * @param atSeconds the time for which its rules were evaluated
   * @param quorate whether this node had quorum, without which it has no watchdog device
   * @param dated whether the configuration has a rule about the time
   */
  public record Pushed(
      Epoch epoch, Cib from, long atSeconds, boolean quorate, boolean dated, Digest devices) {}

  static final LocalDaemons NONE =
      new LocalDaemons(
          ImmutableSortedSet.of(),
          Cib.empty(),
          0,
          false,
          Optional.empty(),
          Optional.empty(),
          0,
          Optional.empty());

  /** Returns the cluster options, evaluated at the time when the CIB arrived. */
  OptionValues options() {
    return cib.options(cibAtSeconds);
  }

  public boolean has(Service service) {
    return connected.contains(service);
  }

  LocalDaemons with(Service service) {
    ImmutableSortedSet<Service> more =
        ImmutableSortedSet.copyOf(Sets.union(connected, ImmutableSortedSet.of(service)));
    return new LocalDaemons(
        more, cib, cibAtSeconds, synchronised, attributes, pushed, questions, held);
  }

  /** Forgets what is not known any more once the service has gone. */
  LocalDaemons without(Service service) {
    ImmutableSortedSet<Service> rest =
        connected.stream()
            .filter(other -> other != service)
            .collect(ImmutableSortedSet.toImmutableSortedSet(Comparator.naturalOrder()));
    return new LocalDaemons(
        rest,
        cib,
        cibAtSeconds,
        synchronised && service != Service.CIB,
        service == Service.ATTRIBUTES ? Optional.empty() : attributes,
        service == Service.FENCER ? Optional.empty() : pushed,
        questions,
        service == Service.CIB ? Optional.empty() : held);
  }

  LocalDaemons holding(Cib newCib, long nowSeconds) {
    return new LocalDaemons(
        connected, newCib, nowSeconds, synchronised, attributes, pushed, questions, held);
  }

  LocalDaemons inStep(boolean newSynchronised) {
    return new LocalDaemons(
        connected, cib, cibAtSeconds, newSynchronised, attributes, pushed, questions, held);
  }

  LocalDaemons attributed(ImmutableSortedMap<NodeName, ImmutableSortedMap<String, String>> values) {
    return new LocalDaemons(
        connected, cib, cibAtSeconds, synchronised, Optional.of(values), pushed, questions, held);
  }

  LocalDaemons pushing(Pushed newPushed) {
    return new LocalDaemons(
        connected,
        cib,
        cibAtSeconds,
        synchronised,
        attributes,
        Optional.of(newPushed),
        questions,
        held);
  }

  /** The devices that the fencer has may be wrong in a new view. */
  LocalDaemons pushingAnew() {
    return new LocalDaemons(
        connected, cib, cibAtSeconds, synchronised, attributes, Optional.empty(), questions, held);
  }

  LocalDaemons asking() {
    return new LocalDaemons(
        connected, cib, cibAtSeconds, synchronised, attributes, pushed, questions + 1, held);
  }

  /** The devices are looked up anew, and pushed if they differ. */
  LocalDaemons withHeld(Optional<Cib> newHeld) {
    return new LocalDaemons(
        connected,
        cib,
        cibAtSeconds,
        synchronised,
        attributes,
        Optional.empty(),
        questions,
        newHeld);
  }

  /** The transient attributes of a node; none while the attribute manager has not sent them. */
  ImmutableSortedMap<String, String> attributesOf(NodeName node) {
    return attributes
        .map(all -> all.getOrDefault(node, ImmutableSortedMap.of()))
        .orElse(ImmutableSortedMap.of());
  }

  boolean ignoresQuorum() {
    return options().choice(ClusterOption.NO_QUORUM_POLICY).equals("ignore");
  }
}
