package io.systole.admin.edits;

import com.google.common.collect.Maps;
import io.systole.admin.AdminException;
import io.systole.admin.cib.CibFragments;
import io.systole.cib.options.AttributeSets;
import io.systole.cib.options.SetKind;
import io.systole.xml.Element;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Gives a resource that leaves its group or clone the settings that it has inherited so far. */
final class InheritedSettingsCopier {

  /** The meta-attributes of a group or clone that its members do not inherit. */
  private static final Pattern OF_CONTAINER =
      Pattern.compile(
          "clone-(max|node-max|min)|(promoted|master)-(node-)?max|globally-unique|notify|ordered"
              + "|collocated|interleave|promotable");

  private InheritedSettingsCopier() {}

  /**
   * Copies the inherited settings into a resource that leaves its group or clone. The resource's
   * own values take precedence over the copies.
   *
   * @param next the resource's new group and clone. A setting that these define is not copied, so
   *     the resource inherits the new value
   */
  static Element handDown(Draft draft, Element container, Element member, List<Element> next)
      throws AdminException {
    Element result = member;
    for (SetKind kind : List.of(SetKind.OPTIONS, SetKind.PARAMETERS)) {
      SettingWriter from = new SettingWriter(draft, container, kind);
      Set<String> settled = new HashSet<>();
      next.forEach(other -> settled.addAll(new SettingWriter(draft, other, kind).names()));
      for (Element set : from.ranked()) {
        SettingWriter to = new SettingWriter(draft, result, kind);
        to.ranked().stream()
            .filter(CibFragments::isPlainSet)
            .forEach(own -> settled.addAll(to.values(own).keySet()));
        Map<String, String> values =
            Maps.filterKeys(
                from.values(set),
                name ->
                    !settled.contains(name)
                        && !(kind == SetKind.OPTIONS && OF_CONTAINER.matcher(name).matches()));
        if (values.isEmpty()) {
          continue;
        }
        draft.note(
            member.id() + " keeps " + String.join(", ", values.keySet()) + " of " + container.id());
        boolean simple =
            CibFragments.isPlainSet(set)
                && Collections.disjoint(to.names(), values.keySet())
                && !values.containsValue("");
        result =
            simple
                ? to.write(values)
                : result.plus(
                    lowest(
                        draft,
                        SettingWriter.added(draft, result, kind, values).children().getLast(),
                        set,
                        to.ranked()));
      }
    }
    return result;
  }

  private static Element lowest(Draft draft, Element set, Element original, List<Element> others) {
    long score = others.stream().mapToLong(AttributeSets::score).min().orElse(0) - 1;
    return set.with("score", Long.toString(score))
        .withChildren(
            Stream.concat(
                    original.children("rule").stream().map(draft::withFreeIds),
                    set.children().stream())
                .toList());
  }
}
