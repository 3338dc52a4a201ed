package io.systole.daemons.controller;

import com.google.common.cache.CacheBuilder;
import com.google.common.collect.ImmutableList;
import com.google.common.hash.Hashing;
import io.systole.cib.Cib;
import io.systole.cib.alerts.AlertEvent;
import io.systole.cib.alerts.AlertEvents;
import io.systole.cib.values.Values;
import io.systole.kernel.OcfResult;
import io.systole.kernel.Task;
import io.systole.node.journal.ClusterEvent;
import io.systole.node.journal.ClusterEvent.Interruption;
import io.systole.node.journal.ClusterEvent.OperationEnded;
import io.systole.xml.Element;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Turns the results of operations into journal events. Only the journal's thread may use this.
 *
 * <p>Nobody can read the journal of a node that is off. So nodes copy each other's results from the
 * CIB into their own journals. Every node copies the failures, and the results that end an outage.
 * Two nodes of the cluster also copy all other results, except routine monitors.
 */
final class OperationEventBuilder {

  /** The size limit of each of the sets below. */
  private static final int MAX_REMEMBERED = 10_000;

  /** Only results up to this age are copied, or a rejoining node would record old ones as new. */
  private static final int MAX_AGE_SECONDS = 60;

  private static final int ID_DIGITS = 12;

  private final String self;
  private final InterruptedServices interruptions;

  /** Pairs of resource and node whose last operation failed. Their next success is recorded. */
  private final Set<List<String>> failing = new HashSet<>();

  private final Set<Missing> missing = remembered();
  private final Set<String> calls = remembered();

  private record Missing(String primitive, boolean promoted) {}

  /** An operation's result, as the executor reports it or as the CIB's history has it. */
  private record Report(AlertEvent.OperationEnded ended, Element xml) {

    static Optional<Report> of(Element xml, String node) {
      return AlertEvents.operation(xml, node)
          .map(ended -> new Report((AlertEvent.OperationEnded) ended, xml));
    }

    boolean is(Task task) {
      return Task.of(ended.operation()) == task;
    }

    boolean isProbe() {
      return is(Task.MONITOR) && ended.intervalMillis() == 0;
    }

    int code() {
      return OcfResult.withoutDegradation(ended.rc());
    }

    boolean failed() {
      boolean found =
          isProbe()
              && (code() == OcfResult.OK
                  || code() == OcfResult.PROMOTED
                  || code() == OcfResult.NOT_RUNNING);
      return ended.status() != 0 || (code() != ended.expected() && !found);
    }

    /** An id for this result. The transition key is not enough: a recurring monitor reuses it. */
    String call() {
      String facts =
          String.join(
              " ",
              ended.resource(),
              xml.attribute("transition-key", ""),
              xml.attribute("last-rc-change", ""),
              Boolean.toString(failed()));
      return Hashing.sha256()
          .hashString(facts, StandardCharsets.UTF_8)
          .toString()
          .substring(0, ID_DIGITS);
    }
  }

  OperationEventBuilder(String self, InterruptedServices interruptions) {
    this.self = self;
    this.interruptions = interruptions;
  }

  /**
   * Returns the journal event for an executor's result, or none for a routine monitor result.
   *
   * @param round the kind of a notification, such as {@code pre-start}; otherwise empty
   */
  List<OperationEnded> executed(Cib known, Element result, String round) {
    return Report.of(result, self).filter(this::isNews).stream()
        .map(one -> event(known, one, new ClusterEvent.Call(one.call(), round, false)))
        .toList();
  }

  List<ClusterEvent.FailureTolerated> tolerated(Cib known, Element hiccup) {
    Element executed = hiccup.child("executed").orElse(hiccup);
    return AlertEvents.tolerated(hiccup, self).stream()
        .map(one -> {
          AlertEvent.OperationEnded ended = one.failure();
          return new ClusterEvent.FailureTolerated(
              new OperationEnded(
                  ended.resource(),
                  interruptions.service(known, ended.resource()),
                  ended.node(),
                  ended.operation(),
                  ended.intervalMillis(),
                  result(new Report(ended, executed)),
                  ImmutableList.of(),
                  ClusterEvent.Call.UNKNOWN),
              one.failures(),
              one.limit());
        })
        .toList();
  }

  /**
   * Compares two CIBs, and returns journal events for the new operation results. Old results,
   * results already recorded, and routine monitors are left out.
   *
   * @param all if false, another node's result counts only if it is a failure or ends an outage
   */
  List<OperationEnded> copied(Cib before, Cib after, long nowSeconds, boolean all) {
    List<OperationEnded> copies = new ArrayList<>();
    Cib known = before.status().children().isEmpty() ? after : before;
    changed(
        before.status(),
        after.status(),
        (oldState, state) -> {
          String node = state.attribute("uname", "");
          for (Element entry : newEntries(oldState, state)) {
            Report.of(entry, node)
                .filter(one -> isRecent(one, nowSeconds) && isWanted(one, all))
                .map(one -> event(known, one, new ClusterEvent.Call(one.call(), "", true)))
                .ifPresent(copies::add);
          }
        });
    return copies;
  }

  /** Notes that these services are down, so that their return is recorded. Returns {@code all}. */
  ImmutableList<Interruption> follow(ImmutableList<Interruption> all) {
    all.forEach(one -> missing.add(new Missing(one.resource(), one.promoted())));
    return all;
  }

  private boolean isNews(Report report) {
    List<String> key = List.of(report.ended.resource(), report.ended.node());
    boolean recovers = !report.failed() && failing.remove(key);
    if (report.failed() && failing.size() < MAX_REMEMBERED) {
      failing.add(key);
    }
    return report.failed() || recovers || !isRoutine(report);
  }

  private static boolean isRoutine(Report report) {
    return report.ended.intervalMillis() > 0 && report.code() == report.ended.rc();
  }

  private boolean isWanted(Report report, boolean all) {
    return !calls.contains(report.call())
        && (report.failed()
            || restored(report).stream().anyMatch(missing::contains)
            || ((all || report.ended.node().equals(self)) && !isRoutine(report)));
  }

  private static boolean isRecent(Report report, long nowSeconds) {
    long longest = MAX_AGE_SECONDS + report.ended.tookMillis() / 1000;
    return Values.strictNumber(report.xml.attribute("last-rc-change", ""))
        .filter(seconds -> nowSeconds - seconds <= longest)
        .isPresent();
  }

  private static List<Missing> restored(Report report) {
    String id = ClusterEvent.primitive(report.ended.resource());
    if (report.failed()) {
      return List.of();
    }
    if (report.is(Task.PROMOTE) || report.code() == OcfResult.PROMOTED) {
      return List.of(new Missing(id, true));
    }
    boolean runs =
        report.is(Task.START)
            || report.is(Task.MIGRATE_FROM)
            || (report.is(Task.MONITOR) && report.code() == OcfResult.OK);
    return runs ? List.of(new Missing(id, false)) : List.of();
  }

  private OperationEnded event(Cib known, Report report, ClusterEvent.Call call) {
    AlertEvent.OperationEnded ended = report.ended;
    boolean failed = report.failed();
    boolean interrupts =
        failed
            ? !report.isProbe() && !report.is(Task.NOTIFY)
            : report.is(Task.STOP) || report.is(Task.DEMOTE);
    InterruptedServices.OperationOutcome outcome =
        new InterruptedServices.OperationOutcome(
            ended.resource(), ended.node(), ended.operation(), failed);
    calls.add(call.id());
    restored(report).forEach(missing::remove);
    return new OperationEnded(
        ended.resource(),
        interruptions.service(known, ended.resource()),
        ended.node(),
        ended.operation(),
        ended.intervalMillis(),
        result(report),
        interrupts ? follow(interruptions.ofOperation(known, outcome)) : ImmutableList.of(),
        call);
  }

  private static ClusterEvent.Result result(Report report) {
    return new ClusterEvent.Result(
        report.failed(),
        report.ended.rc(),
        report.ended.status(),
        report.ended.tookMillis(),
        report.xml.attribute("exit-reason", ""),
        report.failed() ? lastOutput(report.xml) : "");
  }

  /** The agent's standard error. Standard output is left out: it may still contain secrets. */
  private static String lastOutput(Element result) {
    return result
        .child("errors")
        .map(errors -> {
          long dropped = Values.strictNumber(errors.attribute("dropped", "")).orElse(0L);
          return (dropped == 0 ? "" : "[" + dropped + " earlier characters are left out]\n")
              + errors.text().strip();
        })
        .orElse("");
  }

  private static List<Element> newEntries(Element oldState, Element state) {
    List<Element> entries = new ArrayList<>();
    changed(
        histories(oldState),
        histories(state),
        (oldHistory, history) ->
            changed(
                oldHistory, history, (_, entry) -> entries.add(entry.with("rsc", history.id()))));
    return entries;
  }

  private static Element histories(Element state) {
    return state.at("lrm", "lrm_resources").orElseGet(() -> Element.of("lrm_resources"));
  }

  /** Passes each new or changed child to {@code pair}, with its old form or an empty element. */
  private static void changed(Element before, Element after, BiConsumer<Element, Element> pair) {
    if (before.equals(after)) {
      return;
    }
    for (int place = 0; place < after.children().size(); place++) {
      Element child = after.children().get(place);
      if (place >= before.children().size() || !before.children().get(place).equals(child)) {
        int known = before.indexOf(child.name(), child.id());
        Element old = known < 0 ? Element.of(child.name()) : before.children().get(known);
        if (!old.equals(child)) {
          pair.accept(old, child);
        }
      }
    }
  }

  private static <T> Set<T> remembered() {
    return Collections.newSetFromMap(
        CacheBuilder.newBuilder().maximumSize(MAX_REMEMBERED).<T, Boolean>build().asMap());
  }
}
