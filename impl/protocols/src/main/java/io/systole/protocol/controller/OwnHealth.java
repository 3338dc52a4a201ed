package io.systole.protocol.controller;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import java.util.Optional;

/**
 * The faults of this node, as far as its controller knows them.
 *
 * @param inGroups whether this controller is in its groups, or is joining them
 * @param awaited daemons that are away or owe an answer, while their time runs
 * @param overdue daemons whose time is over
 * @param disk why the replica can't store the CIB
 * @param notices of the replica
 */
public record OwnHealth(
    boolean inGroups,
    ImmutableSortedSet<Service> awaited,
    ImmutableSortedSet<Service> overdue,
    Optional<String> disk,
    ReplicaNotices notices) {

  static final OwnHealth NONE =
      new OwnHealth(
          false,
          ImmutableSortedSet.of(),
          ImmutableSortedSet.of(),
          Optional.empty(),
          ReplicaNotices.NONE);

  OwnHealth withGroups(boolean member) {
    return new OwnHealth(member, awaited, overdue, disk, notices);
  }

  OwnHealth withDisk(Optional<String> fault) {
    return new OwnHealth(inGroups, awaited, overdue, fault, notices);
  }

  OwnHealth with(ReplicaNotices next) {
    return new OwnHealth(inGroups, awaited, overdue, disk, next);
  }

  OwnHealth awaiting(Service daemon) {
    return new OwnHealth(inGroups, plus(awaited, daemon), overdue, disk, notices);
  }

  OwnHealth givingUp(Service daemon) {
    return new OwnHealth(inGroups, minus(awaited, daemon), plus(overdue, daemon), disk, notices);
  }

  OwnHealth answered(Service daemon) {
    return new OwnHealth(inGroups, minus(awaited, daemon), minus(overdue, daemon), disk, notices);
  }

  /** Why this controller stands aside. */
  Optional<String> daemonFault() {
    return overdue.stream().findFirst().map(daemon -> "its " + name(daemon) + " does not answer");
  }

  private static String name(Service daemon) {
    return switch (daemon) {
      case CIB -> "CIB manager";
      case SCHEDULER -> "scheduler";
      case EXECUTOR -> "executor";
      case FENCER -> "fencer";
      case ATTRIBUTES -> "attribute manager";
    };
  }

  private static ImmutableSortedSet<Service> plus(ImmutableSortedSet<Service> set, Service one) {
    return ImmutableSortedSet.<Service>naturalOrder().addAll(set).add(one).build();
  }

  private static ImmutableSortedSet<Service> minus(ImmutableSortedSet<Service> set, Service one) {
    return ImmutableSortedSet.copyOf(Sets.filter(set, other -> other != one));
  }
}
