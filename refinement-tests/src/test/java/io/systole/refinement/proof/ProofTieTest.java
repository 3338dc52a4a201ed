package io.systole.refinement.proof;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.MoreCollectors;
import io.systole.conformance.tlc.TlcException;
import io.systole.refinement.manifest.Manifest;
import io.systole.refinement.manifest.Mutant;
import io.systole.refinement.manifest.Mutants;
import io.systole.refinement.spec.Specs;
import io.systole.testing.seeds.Seeds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Every edge of TLC's graphs is allowed by the transition relation that Z3 has proved safe. A
 * change of either text breaks that.
 */
@Tag("slow")
class ProofTieTest {

  /**
   * A proof and its models.
   *
   * @param view the module that maps the states
   * @param smallest the model that has to break the stricter definitions
   * @param small further models
   * @param large the models that only {@code ci/test all} has
   * @param stricter other bodies for definitions of the proof; the smallest model breaks each
   * @param mutant of the manifest, which the tie must find
   */
  private record Subject(
      String protocol,
      String proof,
      String view,
      Tie.Mapping mapping,
      String smallest,
      ImmutableList<String> small,
      ImmutableList<String> large,
      ImmutableMap<String, String> stricter,
      String mutant) {}

  private static final Subject RECOVERY =
      new Subject(
          "recovery",
          "Claims.smt2",
          "ClaimsView",
          new Tie.Mapping(ImmutableList.of(), ImmutableList.of()),
          "ClaimsLate",
          ImmutableList.of("ClaimsMigration", "ClaimsPromotion"),
          ImmutableList.of("ClaimsStarts", "ClaimsArrival"),
          ImmutableMap.of(
              "guard.lateNeedsFurtherFencing", "false",
              "guard.absentIsLate", "(present now n)",
              "assume.endIsTrue", "false",
              "assume.migrationMoves", "(not (reset now (target o)))"),
          "Arrived.IsNeverLate");

  private static final Subject REPLICATION =
      new Subject(
          "cib",
          "Replication.smt2",
          "ReplicationView",
          new Tie.Mapping(
              ImmutableList.of("promised", "reported", "begun", "lacks"), ImmutableList.of()),
          "CibSick",
          ImmutableList.of("MCCib", "MCCibFailing", "MCCibRefused"),
          ImmutableList.of("CibSuccession", "CibLiveCrash"),
          ImmutableMap.of(
              "guard.promiseIsStored", "(atMost e (seen now n))",
              "guard.copiesSource", "false",
              "guard.awaitsQuorum", "(not (quorumHasReported now))"),
          "Sick.OverduePromises");

  @TestFactory
  Stream<DynamicTest> recovery() throws IOException {
    return tests(RECOVERY);
  }

  @TestFactory
  Stream<DynamicTest> replication() throws IOException {
    return tests(REPLICATION);
  }

  private static Stream<DynamicTest> tests(Subject subject) throws IOException {
    Proof proof = Proof.read(subject.protocol() + "/" + subject.proof());
    Tie tie = new Tie(proof, subject.mapping());
    List<DynamicTest> tests = new ArrayList<>();
    tests.add(dynamicTest(subject.smallest(), () -> smallest(subject, proof, tie)));
    tests.add(dynamicTest("mutant " + subject.mutant(), () -> findsMutant(subject, proof)));
    for (String model :
        Iterables.concat(subject.small(), Seeds.ALL ? subject.large() : List.of())) {
      tests.add(dynamicTest(model, () -> tied(subject, model, tie)));
    }
    if (Seeds.ALL) {
      tests.add(dynamicTest("takes each step", () -> assertEquals(Set.of(), tie.untaken())));
    }
    return tests.stream();
  }

  private static void smallest(Subject subject, Proof proof, Tie tie) throws Exception {
    ModelViews model = tied(subject, subject.smallest(), tie);
    subject
        .stricter()
        .forEach((name, body) -> assertBreaks(subject, proof.with(name, body), model, name));
  }

  private static ModelViews tied(Subject subject, String name, Tie tie)
      throws IOException, TlcException, Tie.BrokenException {
    ModelViews model =
        ModelViews.walk(Specs.manifest(subject.protocol()), name, subject.view(), List.of());
    int before = tie.evaluated();
    tie.check(model);
    System.out.printf(
        "%s: %d states, %d edges, %d new steps of the proof%n",
        name, model.graph().size(), model.graph().edgeCount(), tie.evaluated() - before);
    return model;
  }

  private static void findsMutant(Subject subject, Proof proof) throws IOException, TlcException {
    Manifest manifest = Specs.manifest(subject.protocol());
    Mutant mutant =
        new Mutants(manifest)
            .all().stream()
                .filter(one -> one.name().equals(subject.mutant()))
                .collect(MoreCollectors.onlyElement());
    ModelViews model = ModelViews.walk(manifest, mutant.model(), subject.view(), List.of(mutant));
    assertBreaks(subject, proof, model, mutant.name());
  }

  private static void assertBreaks(Subject subject, Proof proof, ModelViews model, String change) {
    Tie tie = new Tie(proof, subject.mapping());
    Exception broken = assertThrows(Tie.BrokenException.class, () -> tie.check(model), change);
    assertTrue(broken.toString().contains("is no step of the proof"), broken::toString);
  }
}
