package io.systole.admin.checks;

import io.systole.admin.AdminException;
import io.systole.admin.Session;
import io.systole.cib.rules.Dates;
import io.systole.scheduler.state.ClusterState;
import io.systole.xml.Element;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;

/** Checks that administrators have silenced: cluster options {@code silence-ID=DATE REASON}. */
public final class Silences {
  private static final String PREFIX = "silence-";

  private Silences() {}

  public static void set(Session session, String id, String end, String reason)
      throws AdminException {
    List<String> ids = Arrays.stream(Check.values()).map(Check::id).toList();
    if (!ids.contains(id)) {
      throw AdminException.noSuch("check", id, ids);
    }
    OptionalLong until = Dates.parse(end);
    if (until.isEmpty() || reason.isBlank()) {
      throw AdminException.usage(
          "a silence needs an end and a reason", "Add --until 2027-01-31 --reason TEXT.");
    }
    String value = Instant.ofEpochSecond(until.getAsLong()) + " " + reason;
    Element pair = Element.of("nvpair", "id", PREFIX + id, "name", PREFIX + id, "value", value);
    session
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
