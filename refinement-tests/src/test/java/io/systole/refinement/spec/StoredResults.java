package io.systole.refinement.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.conformance.tlc.TlcException;
import io.systole.refinement.checked.Check;
import io.systole.refinement.checked.CheckFailedException;
import io.systole.refinement.checked.CheckedFile;
import io.systole.refinement.checked.Result;
import io.systole.testing.seeds.Seeds;
import java.io.IOException;
import java.util.Optional;

/** Gives a test the result of a check: from {@code checked.json}, or from a run of TLC. */
final class StoredResults {

  /** Whether TLC runs every check. It does so for a single model or mutant, too. */
  static final boolean UNUSED = Seeds.ALL || !Specs.wantsAll() || !Specs.MUTANT.isEmpty();

  private StoredResults() {}

  /**
   * The result of a check. A run of TLC must agree with the stored result.
   *
   * @throws AssertionError if the stored result is needed and stale
   */
  static Result of(Check check, Check.Graphs graphs)
      throws IOException, TlcException, CheckFailedException {
    return UNUSED
        ? repeated(check, graphs)
        : stored(check).orElseThrow(() -> new AssertionError(stale(check)));
  }

  /** Runs TLC, and compares its result with the stored one. */
  static Result repeated(Check check, Check.Graphs graphs)
      throws IOException, TlcException, CheckFailedException {
    Result found = check.run(graphs);
    stored(check).ifPresent(result -> assertEquals(result, found, () -> wrong(check)));
    return found;
  }

  static String id(Check check) {
    return check.manifest().protocol() + ", " + check.name();
  }

  static String stale(Check check) {
    String protocol = check.manifest().protocol();
    return id(check) + " is not checked with its present inputs: run ci/models " + protocol;
  }

  static String wrong(Check check) {
    return "TLC contradicts the stored result of "
        + id(check)
        + ": delete its line in checked.json, and run ci/models "
        + check.manifest().protocol();
  }

  private static Optional<Result> stored(Check check) throws IOException {
    return CheckedFile.read(check.manifest()).result(check);
  }
}
