package io.systole.simulation;

import com.google.common.base.Splitter;
import java.util.List;
import java.util.Locale;

/**
 * Something that happens to a cluster from outside.
 *
 * @param subject a node or a resource, or empty if the type needs none
 */
record Event(Type type, String subject) {

  static final Event NONE = new Event(Type.NONE, "");

  /** The types of events. */
  enum Type {
    NONE,
    /** A node that had left starts its daemons. */
    JOIN,
    LEAVE,
    /** A node loses its power. */
    LOSE,
    /** All other cluster nodes lose their power. */
    QUORUM,
    KILL_CONTROLLER,
    KILL_EXECUTOR,
    KILL_CIB,
    KILL_SCHEDULER,
    REFRESH,
    /** A node attribute changes that nothing depends on. */
    ATTRIBUTE,
    /** A parameter changes that needs a restart. */
    PARAMETER,
    /** A parameter changes that the agent can reload. */
    RELOAD,
    /** The lead resource is wanted on a node. */
    MOVE,
    MAINTENANCE,
    REVOKE,
    DELETE,
    /** A refresh, and a deletion at once after it. */
    REFRESH_DELETE,
    /** A resource ceases to work. */
    BREAK,
    /** The slow operation itself fails. */
    FAIL
  }

  static Event parse(String text) {
    List<String> words = Splitter.on(':').limit(2).splitToList(text);
    return new Event(
        Type.valueOf(words.getFirst().replace('-', '_').toUpperCase(Locale.ROOT)),
        words.size() > 1 ? words.getLast() : "");
  }

  @Override
  public String toString() {
    return type.name().replace('_', '-').toLowerCase(Locale.ROOT)
        + (subject.isEmpty() ? "" : ":" + subject);
  }
}
