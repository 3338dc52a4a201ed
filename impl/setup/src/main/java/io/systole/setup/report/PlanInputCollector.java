package io.systole.setup.report;

import com.google.common.collect.ImmutableMap;
import io.systole.admin.AdminException;
import io.systole.admin.cib.Redaction;
import io.systole.admin.snapshots.PlanFromSnapshot;
import io.systole.admin.snapshots.SnapshotEntry;
import io.systole.admin.snapshots.SnapshotFetcher;
import io.systole.admin.timeline.EventTexts;
import io.systole.admin.timeline.TimeSpan;
import io.systole.cib.history.RunningOperations;
import io.systole.cib.upgrade.InMemoryCibUpgrade;
import io.systole.node.snapshots.Snapshot;
import io.systole.node.snapshots.SnapshotQuery;
import io.systole.scheduler.Plan;
import io.systole.scheduler.state.Origin;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Collects the CIBs from which the DC made its plans, for a report. Each CIB becomes a file without
 * secrets, which {@code crm_simulate -x} can replay.
 */
final class PlanInputCollector {

  static final String INDEX = "index.txt";

  private static final int MAX_PLANS = 1000;

  /** The estimated number of characters of one XML element in indented text. */
  private static final int ELEMENT_CHARS = 100;

  private final SnapshotFetcher archive;
  private final Redaction redaction;
  private final Map<String, String> files = new TreeMap<>();

  private final List<String> index = new ArrayList<>();

  private PlanInputCollector(SnapshotFetcher archive, Redaction redaction) {
    this.archive = archive;
    this.redaction = redaction;
  }

  /** Maps file names to contents. The oldest plans are omitted to stay near {@code maxChars}. */
  static ImmutableMap<String, String> collect(
      SnapshotFetcher archive, TimeSpan span, Redaction redaction, long maxChars)
      throws AdminException {
    List<SnapshotEntry> plans =
        archive.list(
            new SnapshotQuery(
                SnapshotQuery.span(span.from().toEpochMilli(), span.to().toEpochMilli()),
                false,
                Optional.empty(),
                SnapshotQuery.Order.NEWEST_FIRST,
                MAX_PLANS + 1));
    PlanInputCollector inputs = new PlanInputCollector(archive, redaction);
    Map<SnapshotEntry, byte[]> fetched = inputs.fetch(plans, maxChars);
    long left = maxChars;
    int taken = 0;
    for (Map.Entry<SnapshotEntry, byte[]> one : fetched.entrySet()) {
      left -= inputs.add(one.getKey(), one.getValue(), left);
      if (left < 0) {
        break;
      }
      taken++;
    }
    if (taken < plans.size()) {
      inputs.index.add("(some plans are left out: they exceed --max-size, or can't be read)");
    }
    archive.gaps().forEach(gap -> inputs.index.add("(" + gap.node() + ": " + gap.reason() + ")"));
    inputs.index.add("Replay a plan with: crm_simulate --simulate -x FILE");
    inputs.files.put(INDEX, String.join("\n", inputs.index.reversed()) + "\n");
    return ImmutableMap.copyOf(inputs.files);
  }

  /**
   * A plan's input CIB for replay, with the plan's time and with secrets masked. The digests of
   * parameters are recomputed, or the replay would see changed parameters and restart resources.
   */
  static Element masked(Snapshot snapshot, Redaction redaction) {
    Element real = RunningOperations.asPending(PlanFromSnapshot.dated(snapshot));
    return ParameterDigestReplacer.of(
        real, redaction.values(real), snapshot.summary().nowSeconds());
  }

  /**
   * Fetches the plans, and collects their secrets. All secrets must be known before any plan is
   * masked, because one plan may quote a password that only an earlier plan configures.
   */
  private Map<SnapshotEntry, byte[]> fetch(List<SnapshotEntry> plans, long maxChars)
      throws AdminException {
    Map<SnapshotEntry, byte[]> fetched = new LinkedHashMap<>();
    long chars = 0;
    for (SnapshotEntry plan : plans) {
      if (chars > maxChars || fetched.size() >= MAX_PLANS) {
        break;
      }
      Optional<byte[]> packed = archive.packed(plan);
      Optional<Snapshot> snapshot = packed.flatMap(bytes -> archive.unpacked(plan, bytes));
      if (snapshot.isPresent()) {
        redaction.learnAll(snapshot.get().cib());
        chars += (long) snapshot.get().cib().size() * ELEMENT_CHARS;
        fetched.put(plan, packed.orElseThrow());
      }
    }
    return fetched;
  }

  /** Adds a plan's file if it fits into {@code room} characters. Returns the file's length. */
  private int add(SnapshotEntry plan, byte[] packed, long room) {
    Snapshot snapshot = archive.unpacked(plan, packed).orElseThrow();
    Element cib = masked(snapshot, redaction);
    String text = Xml.writeIndented(cib);
    if (text.length() <= room) {
      String name = ReportFiles.plain(plan.node() + "-" + plan.name().label() + ".xml");
      files.put(name, text);
      index.add(
          EventTexts.TIME.format(plan.time())
              + " "
              + name
              + ": "
              + redaction.of(plan.source().stepsText())
              + remark(snapshot, cib));
    }
    return text.length();
  }

  /**
   * A note for the index file, or "" if a simulation of the CIB gives the DC's plan. The two can
   * differ, because a simulation lacks the results of running operations and the ages of failures.
   */
  private static String remark(Snapshot snapshot, Element cib) {
    Plan simulated =
        Plan.of(InMemoryCibUpgrade.of(cib), snapshot.summary().nowSeconds(), Origin.SAVED);
    if (PlanFromSnapshot.hasDecisionsOf(snapshot, simulated)) {
      return "";
    }
    return RunningOperations.any(cib)
        ? " (operations were under way; systole plan --cib FILE plans beside them, as the DC did)"
        : " (a simulation gives other steps)";
  }
}
