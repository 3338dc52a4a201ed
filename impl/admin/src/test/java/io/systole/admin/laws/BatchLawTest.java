package io.systole.admin.laws;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;
import io.systole.admin.AdminException;
import io.systole.admin.SimulatedCluster;
import io.systole.admin.actions.EditBatch;
import io.systole.admin.change.Action;
import io.systole.admin.change.ActionsDeniedByAcl;
import io.systole.admin.change.Changes;
import io.systole.admin.change.Preview;
import io.systole.cib.configuration.ConfigurationDiff;
import io.systole.testing.seeds.Seeds;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Laws on drawn actions: for several edits as one change, and for the forecast of rights. */
@Tag("slow")
final class BatchLawTest {
  private static final int CIBS = Seeds.count(20, 200);

  /** Counts the changes that reach the cluster. */
  private static final class Counting extends SimulatedCluster {
    int changes;

    Counting(Element cib) {
      super(cib);
    }

    @Override
    protected void changed() {
      changes++;
    }
  }

  @Test
  void aBatchIsItsEditsInTurnAsOneChangeOrNothing() throws Exception {
    Multiset<String> seen = TreeMultiset.create();
    for (Subject subject : Subject.drawn(CIBS).toList()) {
      List<Deed> deeds = new ArrayList<>(subject.deeds().all());
      deeds.removeIf(deed -> deed.text().matches("revert|restore|fence"));
      for (int round = 0; round < 4; round++) {
        Collections.shuffle(deeds, subject.random());
        seen.add(check(subject, deeds.subList(0, 2 + subject.random().nextInt(2))));
      }
    }
    boolean varied = seen.count("one change") > CIBS / 2 && seen.count("refused") > 0;
    assertTrue(varied || Subject.isNarrowed(), seen::toString);
  }

  private static String check(Subject subject, List<Deed> deeds) throws AdminException {
    String name = deeds.stream().map(Deed::text).toList() + " " + subject.again("");
    Counting cluster = new Counting(subject.cib());
    EditBatch batch =
        new EditBatch(deeds.stream().<Action<?>>map(Deed::action).toList(), SimulatedCluster.LIMIT);
    Preview preview;
    try {
      preview = cluster.preview(batch);
    } catch (AdminException refusal) {
      assertThrows(AdminException.class, () -> cluster.apply(batch), name);
      assertEquals(0, cluster.changes, name);
      return "refused";
    }
    Element expected = subject.cib();
    for (Deed deed : deeds) {
      expected = Changes.onCopy(cluster, expected, deed.action());
    }
    var _ = Changes.applyAsPreviewed(cluster, batch, preview.basis());
    assertEquals(List.of(), ConfigurationDiff.between(expected, cluster.root()).lines(), name);
    assertEquals(
        preview.difference(), ConfigurationDiff.between(subject.cib(), cluster.root()), name);
    boolean writes = !preview.difference().isEmpty();
    assertEquals(preview.steps().isEmpty() ? writes ? 1 : 0 : 2, cluster.changes, name);
    return preview.steps().isEmpty() ? "one change" : "a stop first";
  }

  @Test
  void anActionIsForeseenAsRefusedOnlyIfItIs() throws Exception {
    Multiset<ActionsDeniedByAcl.Answer> seen = TreeMultiset.create();
    for (Subject subject : Subject.drawn(CIBS / 2).toList()) {
      ActionsDeniedByAcl rights = ActionsDeniedByAcl.of(subject.cib(), "alice").orElseThrow();
      for (Deed deed : subject.deeds().all()) {
        SimulatedCluster cluster = new LawCluster(subject.cib(), subject.cib()).asAlice();
        ActionsDeniedByAcl.Answer answer = rights.to(cluster, deed.action());
        seen.add(answer);
        if (answer == ActionsDeniedByAcl.Answer.REFUSED) {
          assertThrows(
              AdminException.class,
              () -> cluster.preview(deed.action()),
              deed.text() + " " + subject.again(""));
        }
      }
    }
    assertTrue(seen.elementSet().size() == 3 || Subject.isNarrowed(), seen::toString);
  }
}
