package io.systole.simulation.calls;

import com.google.common.collect.ImmutableSet;
import java.util.Optional;

/**
 * A configured resource, under the name that its agent receives.
 *
 * @param family resources of one family may wait for each other; all others are unrelated
 * @param first the resource after whose start this one starts; if promotable, after its promotion
 * @param guest the node that it runs, if it is a machine or a container
 */
public record Service(
    String id,
    String family,
    ImmutableSet<Trait> traits,
    Optional<String> first,
    Optional<String> guest) {

  /** The interval of the monitors. */
  public static final long MONITOR_MILLIS = 10_000;

  /** The {@code start-delay} of a delayed resource. */
  public static final long DELAY_MILLIS = 8_000;

  /** The parameter that an agent may be able to reload. */
  public static final String RELOADABLE = "level";

  public static final String NOT_RELOADABLE = "port";

  /** The properties of a resource. */
  public enum Trait {
    MIGRATES,
    CLONED,
    /** A clone with notifications. */
    NOTIFIES,
    /** A clone with one promoted instance. */
    PROMOTABLE,
    /** It runs on the node of its first resource. */
    COLOCATED,
    /** It follows its first resource in a group. */
    GROUPED,
    /** It needs the ticket. */
    TICKETED,
    /** It takes the whole capacity of a node. */
    HEAVY,
    /** Only its promoted role needs the ticket. */
    TICKET_DEMOTES,
    /** Its node is fenced when the ticket is lost. */
    TICKET_FENCES,
    /** It is left alone when the ticket is lost. */
    TICKET_FREEZES,
    /** Its node is fenced when it fails. */
    FAILURE_FENCES,
    /** Its {@code on-fail} may keep it, or its node, from working until a clean-up. */
    AWAITS_CLEANUP,
    /** It has {@code hold-failed-primary}. */
    HOLDS_PRIMARY,
    /** Its starts and first monitors have a {@code start-delay}. */
    DELAYED,
    /** A failed start bans it, or its remote connection, from a node until a clean-up. */
    FATAL_STARTS,
    /** It is one instance of a unique clone, and has that number in its name. */
    UNIQUE,
    /** It may run on a remote node or a guest. */
    REMOTE,
    /** It is the virtual machine of a guest node. */
    GUEST,
    /** It is the container of a bundle. */
    CONTAINER,
    /** It runs in that container. */
    BUNDLED,
    /** It has {@code monitor-on-evidence}. */
    WATCHED
  }

  public static Service of(String id, String family, Trait... traits) {
    return new Service(id, family, ImmutableSet.copyOf(traits), Optional.empty(), Optional.empty());
  }

  /** The name under which the promoted role of a resource counts as a resource of its own. */
  public static String promoted(String resource) {
    return resource + " (promoted)";
  }

  /** The id in the configuration, which has no number of an instance. */
  public String primitive() {
    return is(Trait.UNIQUE) ? id.substring(0, id.indexOf(':')) : id;
  }

  public Service after(String other) {
    return new Service(id, family, traits, Optional.of(other), guest);
  }

  public Service running(String node) {
    return new Service(id, family, traits, first, Optional.of(node));
  }

  public Service withIf(boolean wanted, Trait trait) {
    return wanted
        ? new Service(
            id,
            family,
            ImmutableSet.<Trait>builder().addAll(traits).add(trait).build(),
            first,
            guest)
        : this;
  }

  public boolean is(Trait trait) {
    return traits.contains(trait);
  }

  @Override
  public String toString() {
    return id + (traits.isEmpty() ? "" : " " + traits) + first.map(" after "::concat).orElse("");
  }
}
