package io.systole.conformance.run;

import io.systole.cib.CibVersion;
import io.systole.kernel.Epoch;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Promise 3: an acknowledged change is not lost, and is the same on every node. */
final class CibAgreementCheck implements CheckOfClusterTraces {
  private static final int PROMISE = 3;
  private static final Pattern CIB = Pattern.compile("Cib\\[(\\S+) (\\w+) (\\w+)\\]");

  private final Findings findings;

  /** Maps a key such as "CIB 0.5.1 in epoch ..." to the first CIB seen with that version. */
  private final Map<String, Copy> copies = new HashMap<>();

  /** For each term, the configuration with the lowest version that any trace shows in it. */
  private final NavigableMap<Epoch, Copy> oldest = new TreeMap<>();

  /** The newest configuration that was acknowledged in each term. */
  private final NavigableMap<Epoch, Copy> acknowledged = new TreeMap<>();

  /** The rounds that set a configuration aside. They may lose acknowledged changes. */
  private final NavigableSet<Epoch> conflicts = new TreeSet<>();

  private record Copy(TracePosition place, String node, CibVersion version, String digest) {}

  CibAgreementCheck(Findings findings) {
    this.findings = findings;
  }

  @Override
  public void read(TraceLine line) {
    TraceValue mode = line.state().at("mode");
    if (!line.machine().equals("Cib") || !mode.type().equals("Synchronised")) {
      return;
    }
    Matcher cib = CIB.matcher(line.state().at("copy", "cib").text());
    Optional<CibVersion> version =
        cib.matches() ? CibVersion.parse(cib.group(1)) : Optional.empty();
    Optional<Epoch> epoch = mode.at("epoch").epoch();
    if (version.isEmpty() || epoch.isEmpty()) {
      return; // the check of the step reports the shape
    }
    // Compare only within one view. Nodes without quorum may never write an epoch to disk, so
    // another view can use the same epoch again.
    agree(
        "CIB " + version.get() + " in epoch " + epoch.get(),
        line.state().at("view", "id").toString(),
        new Copy(line.place(), line.node(), version.get(), cib.group(2)));
    if (mode.at("leads").isTrue()) {
      term(
          line,
          epoch.get(),
          new Copy(line.place(), line.node(), version.get().ofConfiguration(), cib.group(3)));
    }
  }

  private void term(TraceLine line, Epoch term, Copy copy) {
    agree("configuration " + copy.version() + " in term " + term, "", copy);
    TraceValue lineage = line.state().at("copy", "lineage");
    if (lineage.at("survivors").isThere() && !lineage.at("survivors", "basis").is("FENCING")) {
      return; // a branch promises no order with other terms
    }
    lineage.at("displaced").mapValues().forEach(round -> round.epoch().ifPresent(conflicts::add));
    oldest.merge(term, copy, (known, now) -> isOlder(now, known) ? now : known);
    // Count only changes of the configuration. An acknowledged status change can be lost.
    if (line.args().at("message").type().equals("Persisted")) {
      for (TraceValue effect : line.effects("TellChanged")) {
        TraceValue version = effect.at("version");
        CibVersion.parse(version.at("adminEpoch") + "." + version.at("epoch") + ".0")
            .map(done -> new Copy(line.place(), line.node(), done, digest(done, term)))
            .ifPresent(done -> acknowledged.merge(term, done, CibAgreementCheck::newer));
      }
    }
  }

  private String digest(CibVersion version, Epoch term) {
    Copy copy = copies.get("configuration " + version + " in term " + term);
    return copy == null ? "" : copy.digest();
  }

  private void agree(String what, String view, Copy copy) {
    Copy first = copies.putIfAbsent(what + view, copy);
    if (first != null && !first.digest().equals(copy.digest())) {
      findings.broken(
          PROMISE,
          copy.place(),
          String.format(
              Locale.ROOT,
              "%s has another %s than %s in %s",
              copy.node(),
              what,
              first.node(),
              first.place().from(copy.place())));
    }
  }

  @Override
  public void finish() {
    Copy kept = null;
    for (Map.Entry<Epoch, Copy> term : oldest.entrySet()) {
      Copy begun = term.getValue();
      Set<Epoch> since = conflicts.headSet(term.getKey(), true);
      kept = since.isEmpty() ? kept : null;
      since.clear();
      if (kept != null && lacks(begun, kept)) {
        findings.broken(
            PROMISE,
            begun.place(),
            String.format(
                Locale.ROOT,
                "%s has lost the configuration %s in term %s, which %s acknowledged in %s",
                begun.node(),
                kept.version(),
                term.getKey(),
                kept.node(),
                kept.place().from(begun.place())));
      }
      Copy done = acknowledged.get(term.getKey());
      if (done != null) {
        kept = kept == null ? done : newer(kept, done);
      }
    }
  }

  private static boolean lacks(Copy copy, Copy change) {
    return copy.version().equals(change.version())
        ? !change.digest().isEmpty() && !copy.digest().equals(change.digest())
        : isOlder(copy, change);
  }

  private static Copy newer(Copy one, Copy other) {
    return isOlder(one, other) ? other : one;
  }

  private static boolean isOlder(Copy one, Copy other) {
    return one.version().compareTo(other.version()) < 0;
  }
}
