package io.systole.daemons.controller;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Maps;
import io.systole.agents.AgentResult;
import io.systole.cib.Author;
import io.systole.cib.Cib;
import io.systole.cib.edit.CibChange;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.edit.CibEditCodec;
import io.systole.cib.history.OperationRecord;
import io.systole.cib.history.ToleratedFailures;
import io.systole.cib.values.Values;
import io.systole.daemons.runtime.EventLoop;
import io.systole.daemons.runtime.RoleContext;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes the tolerated failures and slow runs of this node's operations to the CIB's status. */
final class ToleratedFailureRecorder implements AutoCloseable {

  /** The least time between two CIB writes. A hanging disk causes many reports at once. */
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** The most records of tolerated failures and slow runs in the CIB. The oldest go first. */
  private static final int MAX_STORED = 1000;

  private final RoleContext context;
  private final CibClient manager;
  private final Map<String, ToleratedFailures> unstored = new LinkedHashMap<>();
  private Optional<EventLoop.Timer> pause = Optional.empty();
  private boolean writing;
  private Cib cib = Cib.empty();

  ToleratedFailureRecorder(RoleContext context, CibClient manager) {
    this.context = context;
    this.manager = manager;
  }

  void cibChanged(Cib changed) {
    cib = changed;
  }

  void reported(Element event) {
    event.child("executed").map(result -> read(event, result)).ifPresent(this::add);
    if (pause.isEmpty() && !writing) {
      store();
    }
  }

  @Override
  public void close() {
    pause.ifPresent(EventLoop.Timer::cancel);
  }

  private void add(ToleratedFailures hiccup) {
    if (unstored.size() < MAX_STORED) {
      unstored.merge(hiccup.id(), hiccup, ToleratedFailures::plus);
    }
  }

  private void store() {
    pause = Optional.empty();
    Map<String, ToleratedFailures> stored = new LinkedHashMap<>();
    ToleratedFailures.all(cib.root()).forEach(one -> stored.put(one.id(), one));
    List<ToleratedFailures> news = List.copyOf(unstored.values());
    List<CibEdit> edits = new ArrayList<>();
    for (ToleratedFailures one : news) {
      Optional<ToleratedFailures> known = Optional.ofNullable(stored.get(one.id()));
      ToleratedFailures sum = known.map(old -> has(old, one) ? old : old.plus(one)).orElse(one);
      if (!known.equals(Optional.of(sum))) {
        edits.add(sum.stored());
      }
    }
    Map<String, ToleratedFailures> others =
        Maps.filterKeys(stored, id -> !unstored.containsKey(id));
    others.values().stream()
        .sorted(Comparator.comparingLong(ToleratedFailureRecorder::latest))
        .limit(Math.max(0, others.size() + news.size() - MAX_STORED))
        .forEach(old -> edits.add(old.removed()));
    unstored.clear();
    if (!edits.isEmpty()) {
      writing = true;
      CibChange change = CibChange.of(ImmutableList.copyOf(edits)).from(Author.Simple.CLUSTER);
      manager.change(CibEditCodec.write(change), () -> written(List.of()), () -> written(news));
    }
  }

  /** Ends a CIB write. If it was refused, as during a join, its entries are queued again. */
  private void written(List<ToleratedFailures> refused) {
    List<ToleratedFailures> later = List.copyOf(unstored.values());
    unstored.clear();
    refused.forEach(this::add);
    later.forEach(this::add);
    writing = false;
    pause = Optional.of(context.loop().after(PAUSE, "hiccups", this::store));
  }

  /**
   * Whether the stored entry already counts this failure. That happens if a CIB write was applied
   * although it was reported as refused.
   */
  private static boolean has(ToleratedFailures stored, ToleratedFailures news) {
    return news.failures().isPresent() && last(stored).equals(last(news));
  }

  private static Optional<List<Long>> last(ToleratedFailures one) {
    return one.failures().map(all -> List.of(all.seconds(), all.inRow()));
  }

  private static long latest(ToleratedFailures one) {
    return Math.max(
        one.failures().map(ToleratedFailures.Failures::seconds).orElse(0L),
        one.slowest().map(ToleratedFailures.Slowest::seconds).orElse(0L));
  }

  private ToleratedFailures read(Element event, Element executed) {
    OperationRecord result = new OperationRecord(executed);
    long seconds = number(executed, "last-rc-change") + number(executed, "exec-time") / 1000;
    String reason = executed.attribute("exit-reason", "");
    ToleratedFailures.Failures failure =
        new ToleratedFailures.Failures(
            1,
            number(event, "failures"),
            number(event, "limit"),
            seconds,
            reason.isEmpty() ? AgentResult.describe(result.status(), result.rc()) : reason);
    boolean failed = failure.inRow() > 0;
    return new ToleratedFailures(
        executed.attribute("rsc", ""),
        executed
            .at("lrm_resource", OperationRecord.TAG)
            .flatMap(entry -> entry.attribute("on_node"))
            .orElse(context.node().value()),
        executed.attribute("reload", result.operation()),
        result.intervalMillis(),
        Optional.of(failure).filter(_ -> failed),
        Optional.of(new ToleratedFailures.Slowest(number(executed, "exec-time"), seconds))
            .filter(_ -> !failed));
  }

  private static long number(Element element, String name) {
    return Values.strictNumber(element.attribute(name, "")).orElse(0L);
  }
}
