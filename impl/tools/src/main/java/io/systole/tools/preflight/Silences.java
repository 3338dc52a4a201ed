package io.systole.tools.preflight;

import io.systole.admin.AdminException;
import io.systole.cib.rules.Dates;
import io.systole.scheduler.state.ClusterState;
import io.systole.tools.Context;
import io.systole.xml.Element;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import org.apache.commons.cli.CommandLine;

/** Checks that administrators have silenced: cluster options {@code silence-ID=DATE REASON}. */
final class Silences {
  private static final String PREFIX = "silence-";

  private Silences() {}

  static void set(Context context, CommandLine line) throws AdminException {
    String id = line.getOptionValue("silence");
    List<String> ids = Arrays.stream(Check.values()).map(Check::id).toList();
    if (!ids.contains(id)) {
      throw AdminException.noSuch("check", id, ids);
    }
    OptionalLong until = Dates.parse(line.getOptionValue("until", ""));
    if (until.isEmpty() || line.getOptionValue("reason", "").isBlank()) {
      throw AdminException.usage(
          "a silence needs an end and a reason", "Add --until 2027-01-31 --reason TEXT.");
    }
    String value = Instant.ofEpochSecond(until.getAsLong()) + " " + line.getOptionValue("reason");
    Element pair = Element.of("nvpair", "id", PREFIX + id, "name", PREFIX + id, "value", value);
    context
        .cib()
        .modify(
            "crm_config",
            Element.of("cluster_property_set", "id", "cib-bootstrap-options").plus(pair));
  }

  /** Marks the findings below an element that are silenced now. */
  static Element apply(Element result, ClusterState cluster) {
    String silence = cluster.options().values().given().getOrDefault(PREFIX + result.id(), "");
    return result.is("finding") && Dates.parse(silence.split(" ", 2)[0]).orElse(0) > cluster.now()
        ? result.with("silenced", silence)
        : result.withChildren(
            result.children().stream().map(child -> apply(child, cluster)).toList());
  }
}
