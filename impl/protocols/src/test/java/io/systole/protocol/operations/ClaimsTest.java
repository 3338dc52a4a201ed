package io.systole.protocol.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import io.systole.cib.Cib;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.edit.CibEdits;
import io.systole.cib.edit.EditResult;
import io.systole.cib.history.Claim;
import io.systole.cib.history.ClaimSection;
import io.systole.cib.history.LedgerSection;
import io.systole.kernel.NodeName;
import io.systole.testing.seeds.Cases;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The CIB receives only differences, and has the ledger's claims after each of them. */
final class ClaimsTest {

  private static final NodeName DC = new NodeName("n1");

  @Test
  void differencesAddUp() {
    Cases.check(
        40,
        400,
        random -> {
          Cib cib = Cib.empty();
          Claims written = Claims.NONE;
          Map<List<String>, Claim> wanted = new LinkedHashMap<>();
          for (int write = 0; write < 8; write++) {
            change(wanted, random);
            Claims claims = Claims.of(wanted.values());
            cib = edited(cib, claims.since(written));
            written = claims;
            assertEquals(Set.copyOf(wanted.values()), Set.copyOf(ClaimSection.read(cib.status())));
          }
        });
  }

  @Test
  void aDcWithoutClaimsLeavesNoneBehind() {
    Claims claims = Claims.of(List.of(Claim.of("db", DC, Claim.Role.STARTED, "")));
    Cib cib = edited(Cib.empty(), claims.since(Claims.NONE));
    assertEquals(Optional.of(DC), ClaimSection.writer(cib.status()));

    Cib replaced =
        applied(cib, ImmutableList.of(new CibEdit.Replace("status", Element.of("ledger"))));

    assertEquals(Optional.empty(), ClaimSection.writer(replaced.status()));
    assertEquals(List.of(), ClaimSection.read(replaced.status()));
  }

  private static void change(Map<List<String>, Claim> claims, Random random) {
    for (int left = random.nextInt(6); left > 0; left--) {
      String resource = List.of("db", "db:0", "db:1", "db-2", Claim.ANY).get(random.nextInt(5));
      NodeName node = new NodeName("n" + random.nextInt(3));
      List<String> place = List.of(resource, node.value());
      if (random.nextInt(3) == 0) {
        claims.remove(place);
      } else {
        claims.put(
            place,
            new Claim(
                resource,
                node,
                List.of(Claim.Role.values()).get(random.nextInt(3)),
                random.nextBoolean() ? "digest" : "",
                Optional.of(DC).filter(_ -> random.nextBoolean()),
                List.of(Claim.Arrival.values()).get(random.nextInt(3))));
      }
    }
  }

  private static Cib edited(Cib cib, Claims.Difference difference) {
    var update =
        new ClaimSection.Update(difference.changed(), difference.ended(), ImmutableList.of(), 0);
    ImmutableList<CibEdit> edits = LedgerSection.edits(List.of(), update, DC, 1);
    // Any other edit would wait for a quorum and for the disks.
    assertEquals(Set.of("status"), Set.copyOf(Lists.transform(edits, CibEdit::section)));
    return applied(cib, edits);
  }

  private static Cib applied(Cib cib, ImmutableList<CibEdit> edits) {
    return assertInstanceOf(EditResult.Applied.class, CibEdits.apply(cib, edits)).cib();
  }
}
