package io.systole.admin.edits;

import com.google.common.collect.ImmutableMap;
import io.systole.admin.AdminException;
import io.systole.cib.resources.PosixRegex;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.Map;

/**
 * The nodes to which a fencing level applies.
 *
 * @param text the name of a node, {@code ATTRIBUTE=VALUE}, or a regular expression
 */
public record LevelTarget(String text, boolean pattern) {

  static LevelTarget of(Element level) {
    return new LevelTarget(
        level
            .attribute("target")
            .or(() -> level.attribute("target-pattern"))
            .orElseGet(() ->
                level.attribute("target-attribute", "")
                    + "="
                    + level.attribute("target-value", "")),
        level.has("target-pattern"));
  }

  boolean isOf(Element level) {
    LevelTarget other = of(level);
    return (level.has("target") && !pattern) ? NodeName.same(text, other.text) : equals(other);
  }

  Map<String, String> attributes(Draft draft) throws AdminException {
    int sign = text.indexOf('=');
    if (pattern) {
      if (PosixRegex.compile(text).isEmpty()) {
        throw AdminException.usage(
            "'" + text + "' is no pattern", "Give an extended regular expression.");
      }
      return ImmutableMap.of("target-pattern", text);
    }
    return sign > 0
        ? ImmutableMap.of(
            "target-attribute", text.substring(0, sign), "target-value", text.substring(sign + 1))
        : ImmutableMap.of("target", draft.node(text).attribute("uname", text));
  }
}
