package io.systole.simulation.calls;

import com.google.common.collect.ImmutableList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Joins the tries of each order to one call, and checks their number. */
final class Tries {
  private static final long PAUSE_MILLIS = 2_000;
  private static final long SLACK_MILLIS = 100;

  private final List<Call> joined = new ArrayList<>();
  private final List<Integer> counts = new ArrayList<>();

  Tries(List<Call> calls) {
    Map<List<String>, Integer> last = new HashMap<>();
    for (Call call : calls) {
      List<String> place = List.of(call.node(), call.resource());
      Integer earlier = last.get(place);
      if (earlier != null && follows(joined.get(earlier), call)) {
        joined.set(earlier, joined.get(earlier).ended(call.end(), call.result()));
        counts.set(earlier, counts.get(earlier) + 1);
      } else {
        last.put(place, joined.size());
        joined.add(call);
        counts.add(1);
      }
    }
  }

  ImmutableList<Call> calls() {
    return ImmutableList.copyOf(joined);
  }

  /** A call fails for good after all its tries, or when its executor is lost between two. */
  Stream<Finding> findings(Chronicle run) {
    List<Finding> found = new ArrayList<>();
    for (int i = 0; i < joined.size(); i++) {
      Call call = joined.get(i);
      int allowed = 1 + further(call);
      boolean givesUp = call.result() == Call.Result.FAILED && counts.get(i) < allowed;
      if (counts.get(i) > allowed || (givesUp && !isCutShort(run, call))) {
        found.add(
            Rule.TRIES.broken(call, "has had " + counts.get(i) + " of " + allowed + " tries"));
      }
    }
    return found.stream();
  }

  private static boolean isCutShort(Chronicle run, Call call) {
    long next = call.end() + PAUSE_MILLIS + SLACK_MILLIS;
    return next >= run.end()
        || Stream.of(
                Incident.Kind.DOWN,
                Incident.Kind.AWAY,
                Incident.Kind.EXECUTOR_RESTART,
                Incident.Kind.DAEMON_RESTART)
            .flatMap(run::incidents)
            .anyMatch(one -> one.span().from() <= next && one.span().until() >= call.begin());
  }

  private static boolean follows(Call earlier, Call next) {
    return earlier.result() == Call.Result.FAILED
        && further(earlier) > 0
        && earlier.action().equals(next.action())
        && Math.abs(next.begin() - earlier.end() - PAUSE_MILLIS) <= SLACK_MILLIS;
  }

  private static int further(Call call) {
    return call.is("start", "stop", "promote", "demote")
        ? Integer.parseInt(call.parameters().getOrDefault("CRM_meta_max_fail_restart", "0"))
        : 0;
  }
}
