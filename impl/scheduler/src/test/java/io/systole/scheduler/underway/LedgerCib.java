package io.systole.scheduler.underway;

import static java.util.stream.Collectors.joining;

import com.google.common.base.Splitter;
import io.systole.cib.history.Claim;
import io.systole.cib.history.ClaimSection;
import io.systole.cib.history.LedgerEntry;
import io.systole.cib.history.ObservedRole;
import io.systole.cib.history.ResourceHistoryElements;
import io.systole.kernel.AgentName;
import io.systole.kernel.NodeName;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Origin;
import io.systole.testing.cibs.CibBuilder;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A cluster with the resource {@code vm}, whose ledger a test writes in a few words. */
final class LedgerCib {
  static final String DOWN = "in_ccm='false' crmd='offline' join='down' expected='down'";
  static final String REMOTE = "<primitive id='r' class='ocf' provider='pacemaker' type='remote'/>";

  final CibBuilder cib = CibBuilder.nodes("n1", "n2", "n3").fencing();
  private final List<Claim> claims = new ArrayList<>();
  private final List<UnaryOperator<Element>> edits = new ArrayList<>();

  LedgerCib(String... resources) {
    cib.resources(resources);
  }

  /**
   * Adds entries of {@code vm}, such as {@code migrate_to n1 done kept; stop n1 open digest=0}. A
   * migration goes from n1 to n2.
   */
  LedgerCib entries(String text) {
    for (String entry : Splitter.on(';').trimResults().omitEmptyStrings().split(text)) {
      List<String> words = Splitter.on(' ').splitToList(entry);
      List<String> pairs = new ArrayList<>(List.of("stage=" + words.get(2)));
      words.stream().skip(3).forEach(one -> pairs.add(one.equals("kept") ? "kept=true" : one));
      if (entry.startsWith("migrate_")) {
        pairs.addAll(List.of("CRM_meta_migrate_source=n1", "CRM_meta_migrate_target=n2"));
      }
      cib.underWay(words.get(1), "vm", words.get(0), pairs.toArray(String[]::new));
    }
    return this;
  }

  LedgerCib claim(String resource, String node, Claim.Role role) {
    return claim(Claim.of(resource, new NodeName(node), role, ""));
  }

  LedgerCib claim(Claim claim) {
    claims.add(claim);
    return this;
  }

  /** The executor of a node reports that it may hold a resource. */
  LedgerCib reported(String resource, String node) {
    NodeName name = new NodeName(node);
    AgentName agent =
        ResourceHistoryElements.agentOf(
            Element.of("primitive", "class", "ocf", "provider", "test", "type", "plain"));
    LedgerEntry.Call call = new LedgerEntry.Call(resource, agent, "start", 0, name, name);
    edits.add(whole ->
        ResourceHistoryElements.edit(whole, call, one -> one.with(ObservedRole.CLAIM, "started")));
    return this;
  }

  /** The claims name their DC, so a missing claim has ended. */
  LedgerCib complete() {
    edits.add(whole ->
        ResourceHistoryElements.changed(
            whole,
            "status",
            status ->
                ResourceHistoryElements.changed(
                    status,
                    "ledger",
                    ledger ->
                        ResourceHistoryElements.changed(
                            ledger, "claims", all -> all.with("dc", "n1")))));
    return this;
  }

  /** The open claims in a few words, such as {@code probes n1, assumes n2}. */
  static String words(OpenClaims claims) {
    return Stream.concat(
            claims.probed().stream().map(one -> "probes " + one.node().name()),
            claims.possiblyActive().stream().map(one -> "assumes " + one.node().name()))
        .collect(joining(", "));
  }

  LedgerEntriesForPlanning read() {
    Element whole =
        ResourceHistoryElements.changed(
            cib.build(), "status", status -> ClaimSection.with(status, claims));
    for (UnaryOperator<Element> edit : edits) {
      whole = edit.apply(whole);
    }
    return LedgerEntriesForPlanning.in(
        ClusterState.read(
            whole.with(ClusterState.FOR_LIVE_PLAN, "true"), PlayedCluster.NOW, Origin.LIVE));
  }
}
