package io.systole.refinement.spec;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/** Asks Git which files a branch has changed. */
final class ChangedFiles {

  private ChangedFiles() {}

  /**
   * The files below a folder that differ from the merge base with main, committed or not. A branch
   * without commits of its own, such as main, is compared with the parent of its last commit.
   *
   * @return empty if there is no history to compare with
   */
  static Optional<ImmutableSet<Path>> below(Path folder) {
    Optional<String> head = git(folder, "rev-parse", "HEAD");
    String base =
        git(folder, "merge-base", "HEAD", "main")
            .or(() -> git(folder, "merge-base", "HEAD", "origin/main"))
            .filter(commit -> !head.equals(Optional.of(commit)))
            .orElse("HEAD~1");
    String added = git(folder, "ls-files", "--others", "--exclude-standard").orElse("");
    return git(folder, "diff", "--no-renames", "--name-only", "--relative", base, "--")
        .map(changed ->
            Splitter.on('\n')
                .omitEmptyStrings()
                .splitToStream(changed + "\n" + added)
                .map(folder::resolve)
                .collect(ImmutableSet.toImmutableSet()));
  }

  /** The output of a command; empty if it fails, or if Git is not installed. */
  static Optional<String> git(Path folder, String... arguments) {
    try {
      Process git =
          new ProcessBuilder(Lists.asList("git", arguments))
              .directory(folder.toFile())
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return git.onExit().join().exitValue() == 0 ? Optional.of(output.strip()) : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
