package io.systole.admin.verify;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import java.util.List;

/** The results of verifying several files. They are {@code valid} if no file has an error. */
public record Verdicts(boolean valid, ImmutableList<Verdict> files) {

  public static Verdicts of(List<String> files, boolean schemaOnly) {
    ImmutableList<Verdict> all =
        files.stream().map(file -> Verdict.of(file, schemaOnly)).collect(toImmutableList());
    return new Verdicts(all.stream().noneMatch(Verdict::hasErrors), all);
  }
}
