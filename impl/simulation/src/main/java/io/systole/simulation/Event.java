package io.systole.simulation;

import com.google.common.base.Splitter;
import io.systole.simulation.calls.Service;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Something that happens to a cluster from outside.
 *
 * @param subject a node or a resource, or empty if the type needs none
 */
record Event(Type type, String subject) {

  static final Event NONE = new Event(Type.NONE, "");

  /** The types of events. */
  enum Type {
    /** Nothing happens. In a play, the next event comes later. */
    NONE,
    /** A node that had left starts its daemons. */
    JOIN,
    LEAVE,
    /** A node loses its power. */
    LOSE,
    /** The same, and after its next boot it does not start its daemons. */
    STRAND,
    /** The cluster node that is connected to a remote node loses its power. */
    LOSE_HOST,
    /** All other cluster nodes lose their power. */
    QUORUM,
    /** All cluster nodes lose their power. */
    POWER_CUT,
    /** All cluster nodes leave in order, and then start again. */
    RESTART_ALL,
    KILL_CONTROLLER,
    KILL_EXECUTOR,
    KILL_CIB,
    KILL_SCHEDULER,
    /** The daemon of a remote node is killed, and starts again. */
    KILL_REMOTE,
    /** The same, but it stays down until its node boots. */
    END_REMOTE,
    /** The history of a resource is erased, or without a subject that of all. */
    REFRESH,
    /** The same for histories with a failure, and for the fail counts. */
    CLEANUP,
    /** A node attribute changes that nothing depends on. */
    ATTRIBUTE,
    /** A parameter changes that needs a restart. */
    PARAMETER,
    /** A parameter changes that an agent may be able to reload. */
    RELOAD,
    /** The lead resource is wanted on a node. */
    MOVE,
    /** The lead resource is wanted on any node but this one. */
    EVICT,
    /** The machine of the source's guest is wanted on a node. */
    MOVE_MACHINE,
    MAINTENANCE,
    NODE_MAINTENANCE,
    STANDBY,
    DISABLE,
    UNMANAGE,
    REVOKE,
    DELETE,
    /** A refresh, and a deletion at once after it. */
    REFRESH_DELETE,
    /** All lasting events are undone: resources are enabled and managed again, and so on. */
    MEND,
    /** A resource ceases to work. */
    BREAK,
    /** The slow operation itself fails. */
    FAIL;

    /** The event can happen only in a layout with one of these features, if any are listed. */
    List<Feature> needs() {
      return switch (this) {
        case JOIN -> List.of(Feature.AWAY);
        case MOVE_MACHINE -> List.of(Feature.FROM_GUEST);
        case LOSE_HOST, KILL_REMOTE, END_REMOTE ->
            List.of(
                Feature.FROM_REMOTE,
                Feature.FROM_GUEST,
                Feature.FROM_BUNDLE,
                Feature.TO_REMOTE,
                Feature.TO_GUEST);
        default -> List.of();
      };
    }

    /** The events of this type that can happen in a layout. */
    List<Event> in(Layout layout) {
      boolean fits = needs().isEmpty() || needs().stream().anyMatch(layout::has);
      return fits
          ? subjects(layout).distinct().map(one -> new Event(this, one)).toList()
          : List.of();
    }

    String word() {
      return name().replace('_', '-').toLowerCase(Locale.ROOT);
    }

    private Stream<String> subjects(Layout layout) {
      Stream<String> family =
          layout.services().stream()
              .filter(one -> one.family().equals(Layout.APP) && !one.is(Service.Trait.CONTAINER))
              .map(Service::primitive);
      Stream<String> unrelated = Stream.of(Layout.unrelatedOn(layout.bystander()));
      return switch (this) {
        case NONE, POWER_CUT, RESTART_ALL, ATTRIBUTE, MAINTENANCE, REVOKE, MEND, FAIL ->
            Stream.of("");
        case JOIN -> Stream.of(layout.bystander());
        case LEAVE,
            STRAND,
            QUORUM,
            KILL_CONTROLLER,
            KILL_EXECUTOR,
            KILL_CIB,
            KILL_SCHEDULER,
            MOVE_MACHINE ->
            layout.nodes().stream();
        case LOSE -> Stream.concat(layout.nodes().stream(), layout.remoteNodes().stream());
        case LOSE_HOST, KILL_REMOTE, END_REMOTE -> layout.remoteNodes().stream();
        case MOVE, EVICT -> layout.places().stream();
        case NODE_MAINTENANCE, STANDBY ->
            Stream.concat(layout.nodes().stream(), layout.places().stream());
        case REFRESH, CLEANUP -> Stream.concat(family, Stream.of(""));
        case PARAMETER, RELOAD, DISABLE, UNMANAGE -> family;
        case BREAK -> Stream.concat(family, unrelated);
        case DELETE -> Stream.of(Layout.APP);
        case REFRESH_DELETE -> Stream.concat(Stream.of(Layout.APP), unrelated);
      };
    }
  }

  static Event parse(String text) {
    List<String> words = Splitter.on(':').limit(2).splitToList(text);
    return new Event(
        Type.valueOf(words.getFirst().replace('-', '_').toUpperCase(Locale.ROOT)),
        words.size() > 1 ? words.getLast() : "");
  }

  @Override
  public String toString() {
    return type.word() + (subject.isEmpty() ? "" : ":" + subject);
  }
}
