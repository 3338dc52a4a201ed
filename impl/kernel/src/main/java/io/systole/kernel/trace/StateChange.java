package io.systole.kernel.trace;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * One difference between two states of a machine in a trace.
 *
 * @param path the path to the changed part, such as {@code round.phases.n2}; empty for the whole
 * @param before the old value; {@link Json#MISSING} if the part did not exist
 */
public record StateChange(String path, Json before, Json after) {

  /** Lists the differences between two states. Nested objects are compared member by member. */
  public static ImmutableList<StateChange> between(Json before, Json after) {
    ImmutableList.Builder<StateChange> changes = ImmutableList.builder();
    collect("", before, after, changes);
    return changes.build();
  }

  private static void collect(
      String path, Json before, Json after, ImmutableList.Builder<StateChange> changes) {
    if (before.equals(after)) {
      return;
    }
    if (before instanceof Json.Members(ImmutableMap<String, Json> old)
        && after instanceof Json.Members(ImmutableMap<String, Json> now)
        && isSameKind(old, now)) {
      Set<String> names = new LinkedHashSet<>(old.keySet());
      names.addAll(now.keySet());
      for (String name : names) {
        collect(
            path.isEmpty() ? name : path + "." + name,
            old.getOrDefault(name, Json.MISSING),
            now.getOrDefault(name, Json.MISSING),
            changes);
      }
    } else {
      changes.add(new StateChange(path, before, after));
    }
  }

  /** Whether two JSON objects have the same {@code type}, so their members can be compared. */
  private static boolean isSameKind(
      ImmutableMap<String, Json> one, ImmutableMap<String, Json> other) {
    return one.getOrDefault("type", Json.MISSING).equals(other.getOrDefault("type", Json.MISSING));
  }

  @Override
  public String toString() {
    return (path.isEmpty() ? "state" : path)
        + ": "
        + CanonicalJson.json(before)
        + " -> "
        + CanonicalJson.json(after);
  }
}
