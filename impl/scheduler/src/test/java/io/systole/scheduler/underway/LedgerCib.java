package io.systole.scheduler.underway;

import com.google.common.base.Splitter;
import io.systole.cib.history.Claim;
import io.systole.cib.history.ClaimSection;
import io.systole.cib.history.StatusHistories;
import io.systole.kernel.NodeName;
import io.systole.scheduler.Origin;
import io.systole.scheduler.state.ClusterState;
import io.systole.testing.cibs.CibBuilder;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;

/** A cluster with the resource {@code vm}, whose ledger a test writes in a few words. */
final class LedgerCib {
  static final String DOWN = "in_ccm='false' crmd='offline' join='down' expected='down'";
  static final String REMOTE = "<primitive id='r' class='ocf' provider='pacemaker' type='remote'/>";

  final CibBuilder cib = CibBuilder.nodes("n1", "n2", "n3").fencing();
  private final List<Claim> claims = new ArrayList<>();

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
    claims.add(Claim.of(resource, new NodeName(node), role, ""));
    return this;
  }

  UnderWay read() {
    Element whole =
        StatusHistories.changed(cib.build(), "status", status -> ClaimSection.with(status, claims));
    return UnderWay.in(
        ClusterState.read(
            whole.with(ClusterState.FOR_LIVE_PLAN, "true"), PlayedCluster.NOW, Origin.LIVE));
  }
}
