package io.systole.testing.cibs;

import com.google.common.collect.Range;

/** The generators that the laws use. */
public final class Generators {

  /** Every trait, in any combination. */
  public static final CibGenerator ALL_TRAITS =
      CibGenerator.of(Range.closed(2, 4), Range.closed(1, 6)).with(40, Trait.values());

  /** Clusters in which nothing runs yet. Resources stay where they have started. */
  public static final CibGenerator COLD =
      CibGenerator.of(Range.closed(2, 4), Range.closed(2, 6))
          .with(100, Trait.OLD_VERSION, Trait.HIGH_STICKINESS, Trait.MONITORS)
          .with(50, Trait.INTERLEAVE, Trait.OPTIONAL_ORDERS)
          .with(23, Trait.CLONES, Trait.GROUPS, Trait.LOCATIONS)
          .with(13, Trait.ORDERS, Trait.OPTIONAL_COLOCATIONS)
          .with(7, Trait.COLOCATIONS, Trait.ANTI_COLOCATIONS);

  /** Nodes in all conditions, resources of all shapes, and many failures. */
  public static final CibGenerator DISTURBED =
      CibGenerator.of(Range.closed(2, 4), Range.closed(1, 4))
          .with(100, Trait.COLOCATION_CYCLES)
          .with(67, Trait.HISTORIES)
          .with(50, Trait.FENCING, Trait.MONITORS, Trait.CLONED_GROUPS, Trait.INTERLEAVE)
          .with(50, Trait.ORDERED_CLONES, Trait.SERIALIZED_ORDERS, Trait.ONE_WAY_ORDERS)
          .with(35, Trait.GROUPS, Trait.PROMOTABLE, Trait.NOTIFY, Trait.FAILURES)
          .with(35, Trait.OPTIONAL_ORDERS)
          .with(25, Trait.CLONES, Trait.MIGRATION, Trait.STICKINESS, Trait.ORDERS)
          .with(17, Trait.LOST_NODES, Trait.STANDBY, Trait.SHUTDOWN, Trait.STOPPED)
          .with(13, Trait.UNMANAGED, Trait.LOCATIONS)
          .with(8, Trait.COLOCATIONS, Trait.OPTIONAL_COLOCATIONS, Trait.ANTI_COLOCATIONS);

  /** Online nodes with arbitrary histories: instances may be missing, failed, or active twice. */
  public static final CibGenerator TROUBLED =
      CibGenerator.of(Range.singleton(3), Range.singleton(4))
          .with(100, Trait.HISTORIES, Trait.LAST_RESULTS)
          .with(60, Trait.CLONES)
          .with(50, Trait.GROUPS)
          .with(35, Trait.CLONED_GROUPS, Trait.PROMOTABLE, Trait.CLONE_MAX, Trait.PRIORITIES)
          .with(20, Trait.STOPPED, Trait.UNMANAGED, Trait.MULTIPLE_ACTIVE)
          .with(20, Trait.ORDERS, Trait.LOCATIONS)
          .with(9, Trait.FAILURES, Trait.COLOCATIONS, Trait.OPTIONAL_COLOCATIONS);

  /** Few resources whose mandatory colocations form cycles, and often contradict each other. */
  public static final CibGenerator CIRCULAR =
      CibGenerator.of(Range.closed(2, 4), Range.closed(2, 3))
          .with(100, Trait.COLOCATION_CYCLES, Trait.HISTORIES, Trait.LAST_RESULTS)
          .with(70, Trait.INTERLEAVE, Trait.CLONES)
          .with(60, Trait.COLOCATIONS)
          .with(35, Trait.ANTI_COLOCATIONS, Trait.STICKINESS, Trait.MOVES, Trait.PRIORITIES)
          .with(35, Trait.FAILURES, Trait.MONITORS, Trait.GROUPS, Trait.CLONED_GROUPS)
          .with(20, Trait.LOCATIONS, Trait.PROMOTABLE, Trait.CLONE_MAX);

  /** Troubled clusters with passwords, whose plans depend on the time and on running operations. */
  public static final CibGenerator TIME_DEPENDENT =
      TROUBLED
          .with(100, Trait.DATE_RULE, Trait.FAILURE_TIMEOUT, Trait.FAIL_COUNTS, Trait.PASSWORDS)
          .with(67, Trait.RELOADS)
          .with(17, Trait.CHANGED_PASSWORDS)
          .with(13, Trait.PENDING_OPERATIONS);

  /** Configurations with the features that real ones seldom have. */
  public static final CibGenerator ELABORATE =
      CibGenerator.of(Range.singleton(2), Range.closed(3, 5))
          .with(100, Trait.PROMOTION_SCORES)
          .with(60, Trait.SET_SCORES)
          .with(50, Trait.GROUPS, Trait.CLONED_GROUPS, Trait.PROMOTABLE, Trait.MONITORS)
          .with(50, Trait.ATTRIBUTE_SETS)
          .with(33, Trait.CLONES, Trait.TEMPLATES, Trait.SET_RULES, Trait.REFERENCES)
          .with(15, Trait.MOVES, Trait.TICKETS)
          .with(10, Trait.ORDERS, Trait.COLOCATIONS);

  private Generators() {}
}
