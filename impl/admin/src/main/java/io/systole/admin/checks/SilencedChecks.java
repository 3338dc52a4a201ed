package io.systole.admin.checks;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import io.systole.admin.checks.CheckResults.Finding;
import io.systole.admin.checks.CheckResults.Scope;
import io.systole.cib.options.NvPair;
import io.systole.cib.rules.Dates;
import io.systole.scheduler.state.ClusterState;
import io.systole.xml.Element;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Lets administrators silence a check, by a cluster option {@code silence-ID=DATE REASON}. */
public final class SilencedChecks {
  private static final String PREFIX = "silence-";

  private SilencedChecks() {}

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
    Element pair = NvPair.of(PREFIX + id, PREFIX + id, value);
    session
        .cib()
        .modify(
            "crm_config",
            Element.of("cluster_property_set", "id", "cib-bootstrap-options").plus(pair));
  }

  static Scope apply(Scope scope, ClusterState cluster) {
    return new Scope(
        scope.node(),
        scope.timeMillis(),
        scope.findings().stream()
            .map(one -> apply(one, cluster))
            .collect(ImmutableList.toImmutableList()),
        scope.facts());
  }

  private static Finding apply(Finding one, ClusterState cluster) {
    String silence = cluster.options().values().given().getOrDefault(PREFIX + one.id(), "");
    return Dates.parse(silence.split(" ", 2)[0]).orElse(0) > cluster.now()
        ? new Finding(
            one.id(),
            one.severity(),
            one.found(),
            one.expected(),
            one.remedy(),
            Optional.of(silence))
        : one;
  }
}
