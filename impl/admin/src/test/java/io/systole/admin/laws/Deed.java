package io.systole.admin.laws;

import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.partitioningBy;
import static java.util.stream.Collectors.toSet;

import com.google.common.base.Splitter;
import com.google.common.collect.Maps;
import io.systole.admin.SimulatedCluster;
import io.systole.admin.change.Action;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * An action with its promise.
 *
 * @param names selects the facts that may change
 * @param effect holds for the cluster afterwards
 * @param renamed the new ids by the old ones
 * @param isIdempotent whether a repetition has to change nothing more
 * @param peer the same action as a command of Pacemaker or pcs; empty if there is none
 */
record Deed(
    String text,
    Action<?> action,
    Predicate<Facts.Key> names,
    Effect effect,
    Map<String, String> renamed,
    String peer,
    boolean isIdempotent) {

  /** Judges the result. */
  interface Effect {
    boolean holds(SimulatedCluster cluster, Map<Facts.Key, String> facts);
  }

  /** An action that changes no setting. */
  static Deed of(String text, Action<?> action, Predicate<SimulatedCluster> effect) {
    return new Deed(
        text, action, _ -> false, (cluster, _) -> effect.test(cluster), Map.of(), "", true);
  }

  /** An action that gives each owner a setting, written as {@code KIND:NAME=VALUE}. */
  static Deed setting(String text, Action<?> action, Set<String> owners, String setting) {
    List<String> parts = Splitter.onPattern("[:=]").splitToList(setting);
    Predicate<Facts.Key> names =
        key ->
            owners.contains(key.owner())
                && key.kind().equals(parts.getFirst())
                && key.name().equals(parts.get(1));
    return new Deed(
        text,
        action,
        names,
        (_, facts) -> {
          Map<Facts.Key, String> named = Maps.filterKeys(facts, names::test);
          return named.values().stream().allMatch(parts.getLast()::equals)
              && named.keySet().stream()
                  .collect(partitioningBy(Facts.Key::isLater, mapping(Facts.Key::owner, toSet())))
                  .values()
                  .stream()
                  .allMatch(owners::equals);
        },
        Map.of(),
        "",
        true);
  }

  Deed changing(Predicate<Facts.Key> more) {
    return new Deed(text, action, names.or(more), effect, renamed, peer, isIdempotent);
  }

  Deed renaming(String from, String to) {
    return new Deed(text, action, names, effect, Map.of(from, to), peer, isIdempotent);
  }

  Deed like(String command) {
    return new Deed(text, action, names, effect, renamed, command, isIdempotent);
  }

  /**
   * For an action whose meaning depends on its own result, as a move away from the present node.
   */
  Deed once() {
    return new Deed(text, action, names, effect, renamed, peer, false);
  }
}
