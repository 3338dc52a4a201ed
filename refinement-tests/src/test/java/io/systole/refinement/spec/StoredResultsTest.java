package io.systole.refinement.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import io.systole.refinement.checked.Check;
import io.systole.refinement.checked.CheckedFile;
import io.systole.refinement.checked.Checks;
import io.systole.refinement.manifest.Manifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The stored results of TLC are current, and each build repeats some of them. */
class StoredResultsTest {

  @Test
  void eachCheckHasACurrentResultAndEachResultACheck() throws IOException {
    int count = 0;
    for (Manifest manifest : Manifest.all(Specs.FOLDER)) {
      CheckedFile file = CheckedFile.read(manifest);
      List<Check> checks = Checks.of(manifest);
      for (Check check : checks) {
        assertTrue(file.result(check).isPresent(), () -> StoredResults.stale(check));
      }
      assertEquals(
          checks.stream().map(Check::name).sorted().toList(),
          file.names().asList(),
          () -> "run ci/models " + manifest.protocol());
      count += checks.size();
    }
    if (!StoredResults.UNUSED) {
      report(count);
    }
  }

  private static void report(int count) {
    ImmutableMap<String, String> repeated = StoredResults.repeated();
    repeated.forEach((check, reason) -> System.out.println("TLC repeats " + check + ": " + reason));
    Sampling.report(
        (count - repeated.size())
            + " of "
            + count
            + " results of TLC come from checked.json"
            + (ChangedFiles.below(Specs.FOLDER).isEmpty()
                ? "; without Git's history, changed specifications are not repeated"
                : ""));
  }

  @Test
  void theSmallestModelOfEachProtocolAndOneMoreResultAreRepeated() throws IOException {
    List<Manifest> all = Manifest.all(Specs.FOLDER);
    ImmutableMap<String, String> reasons =
        Repetitions.select(all, Set.of(Specs.FOLDER.resolve("join/" + CheckedFile.NAME)));

    assertEquals(all.size(), Maps.filterValues(reasons, Repetitions.SMALLEST::equals).size());
    assertEquals(1, Maps.filterValues(reasons, Repetitions.DRAWN::equals).size());
    assertEquals(all.size() + 1, reasons.size());
  }

  @Test
  void aChangedModuleRepeatsTheModelsThatUseIt() throws IOException {
    Manifest election = Specs.manifest("election");
    ImmutableMap<String, String> reasons =
        Repetitions.select(
            List.of(election, Specs.manifest("transition")),
            Set.of(Specs.FOLDER.resolve("lib/Bus.tla")));

    assertEquals(
        Checks.of(election).stream()
            .filter(check -> check instanceof Check.OfModel || check instanceof Check.OfGraph)
            .map(Repetitions::id)
            .collect(ImmutableSet.toImmutableSet()),
        Maps.filterValues(reasons, Repetitions.CHANGED::equals).keySet());
  }

  @Test
  void aLargeModelIsNotRepeated() throws IOException {
    ImmutableMap<String, String> reasons =
        Repetitions.select(
            List.of(Specs.manifest("cib")), Set.of(Specs.FOLDER.resolve("cib/CibNode.tla")));

    assertTrue(reasons.containsKey("cib, graph MCCibRefused"));
    assertFalse(reasons.containsKey("cib, model CibPartitionCrash"));
  }

  @Test
  void aBranchIsComparedWithMainAndMainWithItsParent(@TempDir Path top) throws IOException {
    Path spec = Files.createDirectory(top.resolve("spec"));
    git(top, "init", "--initial-branch=main");
    commit(spec, "A.tla");
    assertEquals(Optional.empty(), ChangedFiles.below(spec));
    commit(spec, "B.tla");
    assertEquals(Optional.of(ImmutableSet.of(spec.resolve("B.tla"))), ChangedFiles.below(spec));

    git(top, "checkout", "-b", "work");
    commit(spec, "C.tla");
    commit(top, "README");
    Files.writeString(spec.resolve("D.tla"), "");
    assertEquals(
        Optional.of(ImmutableSet.of(spec.resolve("C.tla"), spec.resolve("D.tla"))),
        ChangedFiles.below(spec));
  }

  private static void commit(Path folder, String file) throws IOException {
    Files.writeString(folder.resolve(file), file);
    git(folder, "add", file);
    git(folder, "-c", "user.name=t", "-c", "user.email=t@t", "commit", "--no-gpg-sign", "-m", file);
  }

  private static void git(Path folder, String... arguments) {
    assertTrue(ChangedFiles.git(folder, arguments).isPresent(), () -> "git " + List.of(arguments));
  }
}
