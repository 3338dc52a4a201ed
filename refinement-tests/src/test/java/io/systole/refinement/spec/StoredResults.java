package io.systole.refinement.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.systole.conformance.tlc.TlcException;
import io.systole.refinement.checked.Check;
import io.systole.refinement.checked.CheckFailedException;
import io.systole.refinement.checked.CheckedFile;
import io.systole.refinement.checked.Result;
import io.systole.refinement.manifest.Manifest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.Supplier;

/** Gives a test the result of a check: from {@code checked.json}, or from a run of TLC. */
final class StoredResults {

  /** Whether TLC runs every check. It does so for a single model or mutant, too. */
  static final boolean UNUSED = Sampling.ALL || !Specs.wantsAll() || !Specs.MUTANT.isEmpty();

  private static final Supplier<ImmutableMap<String, String>> REPEATED =
      Suppliers.memoize(StoredResults::select);

  private StoredResults() {}

  /**
   * The result of a check. A run of TLC must agree with the stored result.
   *
   * @throws AssertionError if the stored result is needed and stale
   */
  static Result of(Check check, Check.Graphs graphs)
      throws IOException, TlcException, CheckFailedException {
    Optional<Result> stored = CheckedFile.read(check.manifest()).result(check);
    if (!UNUSED) {
      Result result = stored.orElseThrow(() -> new AssertionError(stale(check)));
      // A test of changed code needs no repetition: the specification is the same.
      if (!GraphCheck.KEPT.isEmpty() || !repeated().containsKey(Repetitions.id(check))) {
        return result;
      }
    }
    Result found = check.run(graphs);
    stored.ifPresent(result -> assertEquals(result, found, () -> wrong(check)));
    return found;
  }

  /** The checks that TLC repeats in this build, with the reasons. */
  static ImmutableMap<String, String> repeated() {
    return REPEATED.get();
  }

  static String stale(Check check) {
    String protocol = check.manifest().protocol();
    return Repetitions.id(check)
        + " is not checked with its present inputs: run ci/models "
        + protocol;
  }

  static String wrong(Check check) {
    return "TLC contradicts the stored result of "
        + Repetitions.id(check)
        + ": delete its line in checked.json, and run ci/models "
        + check.manifest().protocol();
  }

  private static ImmutableMap<String, String> select() {
    try {
      return Repetitions.select(
          Manifest.all(Specs.FOLDER), ChangedFiles.below(Specs.FOLDER).orElse(ImmutableSet.of()));
    } catch (IOException e) {
      throw new UncheckedIOException("could not read the specifications", e);
    }
  }
}
