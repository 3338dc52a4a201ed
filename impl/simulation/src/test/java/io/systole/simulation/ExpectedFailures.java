package io.systole.simulation;

import com.google.common.base.Enums;
import com.google.common.base.Preconditions;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.systole.simulation.calls.Rule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The checks that are known to fail, as lines of a rule and the command that repeats its finding.
 * Only the rules for calls and the convergence can be listed, so no double run is ever excused.
 */
record ExpectedFailures(ImmutableSortedSet<String> entries) {

  static final Path FILE = Path.of("src/test/resources/expected-failures.txt");

  ExpectedFailures {
    for (String entry : entries) {
      Preconditions.checkArgument(mayBeListed(entry), "this can never be expected: %s", entry);
    }
  }

  static ExpectedFailures read() throws IOException {
    return new ExpectedFailures(
        ImmutableSortedSet.copyOf(
            Files.readAllLines(FILE).stream().filter(line -> !isComment(line)).toList()));
  }

  /** Replaces the entries of the file by those failures that may be listed. */
  static void rewrite(Set<String> failures) throws IOException {
    Files.write(
        FILE,
        Stream.concat(
                Files.readAllLines(FILE).stream().filter(ExpectedFailures::isComment),
                failures.stream().filter(ExpectedFailures::mayBeListed).sorted())
            .toList());
  }

  /** A line for each failure that is not listed, and for each entry that has not failed. */
  List<String> differences(Set<String> failures) {
    return Stream.concat(
            Sets.difference(failures, entries).stream().map("fails: "::concat),
            Sets.difference(entries, failures).stream().map("no longer fails: "::concat))
        .toList();
  }

  /** For runs that the list does not know: the failures of checks that no entry names. */
  List<String> ofOtherChecks(Set<String> failures) {
    return failures.stream()
        .filter(failure -> entries.stream().noneMatch(entry -> check(entry).equals(check(failure))))
        .toList();
  }

  private static boolean mayBeListed(String entry) {
    return Enums.getIfPresent(Rule.class, check(entry)).isPresent()
        || check(entry).equals(Promise.CONVERGES.name());
  }

  private static String check(String entry) {
    return Splitter.on(' ').splitToList(entry).getFirst();
  }

  private static boolean isComment(String line) {
    return line.isBlank() || line.startsWith("#");
  }
}
