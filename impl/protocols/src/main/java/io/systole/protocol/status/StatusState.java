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
 * @param cibAtSeconds when the CIB arrived, in seconds since 1970
 * @param replica the state of the CIB manager
 * @param daemonFault why this controller has left its process groups, if it has
 * @param attributes all node attributes; empty while the attribute manager has not sent them
 * @param pushed the fence devices last sent to the fencer; empty if they must be sent again
 * @param capacity the limits on how many operations run at once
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
   * @param held the CIB plus any changes that can't be accepted until a lost node is fenced
   * @param disk why the CIB manager can't store the CIB
   */
  @RecordBuilder
  public record Replica(
      boolean synchronised, Optional<Cib> held, Optional<String> disk, CibManagerWarnings notices)
      implements StatusStateReplicaBuilder.With {

    static final Replica ABSENT =
        new Replica(false, Optional.empty(), Optional.empty(), CibManagerWarnings.NONE);
  }

  /**
   * The fence devices that were last sent to the fencer, and the facts they were derived from.
   *
   * @param from the CIB from which the devices were read
   * @param atSeconds the time for which the CIB's rules were evaluated
   * @param quorate whether this node had quorum; only then does the fencer get the watchdog device
   * @param dated whether the configuration has a rule that depends on the time
   */
  public record Pushed(
      Epoch epoch, Cib from, long atSeconds, boolean quorate, boolean dated, Devices devices) {}

  /** The ids of the fence devices, and a hash of the whole XML that the fencer received. */
  public record Devices(ImmutableList<String> ids, Digest digest) {}

  /**
   * The limits on how many operations run at once.
   *
   * @param reported each member's own limit, as reported in this round
   * @param limits the limits that were computed for the last plan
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
