package io.systole.scheduler.underway;

import static com.google.common.collect.ImmutableSet.toImmutableSet;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import com.google.common.collect.Sets;
import io.systole.cib.graph.GraphDocument.Synapse;
import io.systole.cib.history.LedgerEntry;
import io.systole.cib.history.OperationRecord;
import io.systole.kernel.Task;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** The laws of a cluster at rest that need no plan to judge them, but only the calls of agents. */
final class RestLaws {
  private static final int MAX_STEPS = 20_000;
  private static final String SCORE = "master-";

  private RestLaws() {}

  /** The monitors that have not begun after the last start or promotion of their instance. */
  static List<String> missingMonitors(PlayedCluster cluster) {
    Map<String, Set<Long>> missing = new TreeMap<>();
    for (LedgerEntry.Call call : cluster.calls()) {
      if (call.recurs()) {
        missing.getOrDefault(place(call), new TreeSet<>()).remove(call.intervalMillis());
      } else if (call.is(Task.START) || call.is(Task.MIGRATE_FROM) || call.is(Task.PROMOTE)) {
        missing.put(place(call), intervals(cluster.cib(), call));
      } else if (call.changesRole()) {
        missing.remove(place(call));
      }
    }
    missing.values().removeIf(Set::isEmpty);
    return missing.isEmpty() ? List.of() : List.of("MONITORS: missing " + missing);
  }

  /** Two monitors with one interval are a mistake in the configuration, and neither runs. */
  private static Set<Long> intervals(Element cib, LedgerEntry.Call activation) {
    ListMultimap<Long, Element> monitors = MultimapBuilder.treeKeys().arrayListValues().build();
    cib.child("configuration").stream()
        .flatMap(Element::descendants)
        .filter(one -> one.is("primitive") && one.id().equals(activation.resource()))
        .flatMap(Element::descendants)
        .filter(one -> one.is("op") && one.attribute("name", "").equals("monitor"))
        .filter(one -> one.attribute("interval", "").matches("[1-9]\\d*s?"))
        .forEach(one ->
            monitors.put(
                1000 * Long.parseLong(one.attribute("interval", "").replace("s", "")), one));
    String roles = activation.is(Task.PROMOTE) ? "Promoted|Master" : "";
    Set<Long> intervals = new TreeSet<>();
    monitors
        .asMap()
        .forEach((interval, all) -> {
          Element monitor = all.iterator().next();
          if (all.size() == 1
              && monitor.attribute("role", "").matches(roles)
              && !monitor.attribute("enabled", "true").equals("false")) {
            intervals.add(interval);
          }
        });
    return intervals;
  }

  /**
   * Lets all failures expire at one of some steps. The planned recovery from each failed monitor
   * still runs.
   */
  static List<String> unrecoveredFailures(Element given, int cuts) {
    Set<String> failed = failedMonitors(given);
    if (failed.isEmpty()) {
      return List.of();
    }
    Element cib = expiring(given);
    PlayedCluster whole = new PlayedCluster(cib);
    Set<String> owed =
        Sets.intersection(
            failed,
            takenDown(
                whole.graph().stream()
                    .map(Synapse::action)
                    .filter(one -> one.is("rsc_op"))
                    .map(one -> Ordered.of(one, 0).intent().call())
                    .toList()));
    int steps = finish(whole, _ -> {});
    List<String> breaches = new ArrayList<>();
    int[] step = {0};
    finish(
        new PlayedCluster(cib),
        cluster -> {
          if (step[0]++ % Math.ceilDiv(steps, cuts) == 0 && breaches.isEmpty()) {
            PlayedCluster later = cluster.replannedAfter(Duration.ofHours(1));
            finish(later, _ -> {});
            Set<String> lost = Sets.difference(owed, takenDown(later.calls()));
            if (!lost.isEmpty()) {
              breaches.add("EXPIRY: no recovery of " + lost + "; cut at step " + step[0]);
            }
          }
        });
    return List.copyOf(breaches);
  }

  /** The places whose last call is a failed monitor. */
  private static Set<String> failedMonitors(Element cib) {
    Set<String> places = new TreeSet<>();
    for (Element state : cib.descendants().filter(one -> one.is("node_state")).toList()) {
      state
          .descendants()
          .filter(one -> one.is("lrm_resource"))
          .filter(history ->
              OperationRecord.in(history).stream()
                  .max(Comparator.comparingInt(OperationRecord::callId))
                  .filter(last -> last.intervalMillis() > 0 && !last.isAsExpected())
                  .isPresent())
          .forEach(history -> places.add(history.id() + " " + state.attribute("uname", "")));
    }
    return places;
  }

  /** The same CIB with failures that have just happened, and that expire in a minute. */
  private static Element expiring(Element element) {
    String recent = Long.toString(PlayedCluster.NOW - 1);
    Element changed =
        element.withChildren(element.children().stream().map(RestLaws::expiring).toList());
    if (element.is("primitive")) {
      String id = element.id() + "-expiry";
      return changed.plus(
          Element.of("meta_attributes", "id", id, "score", "INFINITY")
              .plus(
                  Element.of(
                      "nvpair", "id", id + "-0", "name", "failure-timeout", "value", "60s")));
    }
    if (element.is(OperationRecord.TAG)) {
      return changed.with("last-rc-change", recent);
    }
    return element.attribute("name", "").startsWith("last-failure-")
        ? changed.with("value", recent)
        : changed;
  }

  private static Set<String> takenDown(List<LedgerEntry.Call> calls) {
    return calls.stream()
        .filter(one -> one.is(Task.STOP) || one.is(Task.DEMOTE))
        .map(RestLaws::place)
        .collect(toImmutableSet());
  }

  /**
   * Starts a cluster whose agents give their scores in the first monitor. No promotion begins for
   * one score while the monitor of a rival has been running since before that score.
   */
  static List<String> hastyPromotions(Element given) {
    Set<String> scored = new TreeSet<>();
    List<Ordered> rivals = new ArrayList<>();
    Set<String> breaches = new TreeSet<>();
    finish(
        new PlayedCluster(withoutScoresAndHistories(given)),
        cluster -> {
          rivals.retainAll(cluster.running());
          for (Ordered rival : rivals) {
            cluster.running().stream()
                .map(one -> one.intent().call())
                .filter(one -> one.is(Task.PROMOTE) && isRival(one, rival.intent().call()))
                .forEach(one -> breaches.add("HASTE: " + place(one) + " before " + rival.name()));
          }
          for (LedgerEntry.Call call : List.copyOf(cluster.calls())) {
            if (call.recurs() && scored.add(place(call))) {
              addRivals(cluster, call, rivals);
              cluster.setAttribute(call.node().value(), SCORE + call.resource(), "10");
            }
          }
        });
    return List.copyOf(breaches);
  }

  /** A promotion that runs already is not withdrawn. */
  private static void addRivals(
      PlayedCluster cluster, LedgerEntry.Call scoring, List<Ordered> rivals) {
    List<Ordered> others =
        cluster.running().stream().filter(one -> isRival(one.intent().call(), scoring)).toList();
    if (cluster.running().stream().noneMatch(one -> one.intent().call().is(Task.PROMOTE))) {
      others.stream().filter(one -> one.intent().call().recurs()).forEach(rivals::add);
    }
  }

  private static boolean isRival(LedgerEntry.Call one, LedgerEntry.Call other) {
    return one.resource().equals(other.resource()) && !one.node().equals(other.node());
  }

  private static Element withoutScoresAndHistories(Element element) {
    return element.withChildren(
        element.children().stream()
            .filter(one -> !one.is("lrm") && !one.attribute("name", "").startsWith(SCORE))
            .map(RestLaws::withoutScoresAndHistories)
            .toList());
  }

  /** All that can begin does so, and monitors end last. Returns the number of steps. */
  private static int finish(PlayedCluster cluster, Consumer<PlayedCluster> afterStep) {
    int count = 0;
    for (List<Runnable> steps = cluster.steps(); !steps.isEmpty(); steps = cluster.steps()) {
      assertTrue(count++ < MAX_STEPS, "the plans do not end");
      int quick = Iterables.indexOf(cluster.endable(), one -> !one.intent().call().recurs());
      steps.get(cluster.beginnings() > 0 ? 0 : Math.max(0, quick)).run();
      afterStep.accept(cluster);
    }
    return count;
  }

  private static String place(LedgerEntry.Call call) {
    return call.resource() + " " + call.node();
  }
}
