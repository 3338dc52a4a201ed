package io.systole.protocol.status;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.systole.cib.Cib;
import io.systole.cib.options.OptionValues;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.protocol.operations.OrderAdmissionLimits;
import io.systole.xml.Digest;
import java.util.Optional;

/**
 * The controller's copy of the CIB and of the node attributes.
 *
 * @param cib the newest CIB that the CIB manager has sent
 * @param cibAtSeconds when the CIB arrived, since 1970
 * @param replica the state of the CIB manager
 * @param daemonFault why this controller has left its groups
 * @param attributes all node attributes; empty while the attribute manager has not sent them
 * @param pushed the devices last sent to the fencer. If empty, they are looked up and sent again
 * @param capacity the limits of operations in the DC's round
 */
@RecordBuilder
public record StatusState(
    Cib cib,
    long cibAtSeconds,
    Replica replica,
    Optional<String> daemonFault,
    Optional<ImmutableSortedMap<NodeName, ImmutableSortedMap<String, String>>> attributes,
    Optional<Pushed> pushed,
    Capacity capacity)
    implements StatusStateBuilder.With {

  public static final StatusState INITIAL =
      new StatusState(
          Cib.empty(),
          0,
          Replica.ABSENT,
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Capacity.NONE);

  /**
   * The state of this node's CIB manager.
   *
   * @param synchronised whether the CIB manager accepts changes
   * @param held the configuration as it would be after the changes that wait for a fencing
   * @param disk why the CIB manager can't store the CIB
   */
  @RecordBuilder
  public record Replica(
      boolean synchronised, Optional<Cib> held, Optional<String> disk, ReplicaNotices notices)
      implements StatusStateReplicaBuilder.With {

    static final Replica ABSENT =
        new Replica(false, Optional.empty(), Optional.empty(), ReplicaNotices.NONE);
  }

  /**
   * The fence devices that were last sent to the fencer.
   *
   * @param from the CIB in which the devices were last looked up
   * @param atSeconds the time for which the CIB's rules were evaluated
   * @param quorate whether this node had quorum; only then does the fencer get the watchdog device
   * @param dated whether the configuration has a rule that depends on the time
   */
  public record Pushed(
      Epoch epoch, Cib from, long atSeconds, boolean quorate, boolean dated, Devices devices) {}

  /**
   * Identifies a list of devices.
   *
   * @param digest the digest of the whole message, with parameters and levels
   */
  public record Devices(ImmutableList<String> ids, Digest digest) {}

  /**
   * The limits of operations.
   *
   * @param reported the limits that the members have reported in this round
   * @param limits the limits of the last plan
   * @param nowSeconds the time of the last plan, change of the CIB or fencing; for display only
   */
  @RecordBuilder
  public record Capacity(
      ImmutableSortedMap<NodeName, OrderAdmissionLimits.Places> reported,
      OrderAdmissionLimits limits,
      long nowSeconds)
      implements StatusStateCapacityBuilder.With {

    static final Capacity NONE = new Capacity(ImmutableSortedMap.of(), NodeActionLimits.NO_PLAN, 0);
  }

  /** Returns the cluster options, evaluated at the time when the CIB arrived. */
  public OptionValues options() {
    return cib.options(cibAtSeconds);
  }

  /** The transient attributes of a node; none while the attribute manager has not sent them. */
  ImmutableSortedMap<String, String> attributesOf(NodeName node) {
    return attributes
        .map(all -> all.getOrDefault(node, ImmutableSortedMap.of()))
        .orElse(ImmutableSortedMap.of());
  }

  public StatusState holding(Cib next, long nowSeconds) {
    return withCib(next)
        .withCibAtSeconds(nowSeconds)
        .withCapacity(capacity.withNowSeconds(nowSeconds));
  }

  /** Sets or removes an attribute. Does nothing until the attribute manager has sent all values. */
  StatusState withAttribute(NodeName node, String name, Optional<String> value) {
    ImmutableSortedMap<String, String> own =
        value.isPresent()
            ? SortedCollections.with(attributesOf(node), name, value.get())
            : SortedCollections.without(attributesOf(node), name);
    return withAttributes(attributes.map(all -> SortedCollections.with(all, node, own)));
  }
}
