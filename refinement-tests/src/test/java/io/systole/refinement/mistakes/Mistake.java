package io.systole.refinement.mistakes;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A mistake of {@code mistakes.txt}.
 *
 * @param first the seed or the test method that found it last
 */
record Mistake(
    String description,
    String file,
    String right,
    String wrong,
    String test,
    Optional<String> first) {

  private static final Path LIST = Path.of("src", "test", "resources", "mistakes.txt");

  static Stream<Mistake> all() throws IOException {
    return Splitter.on("\n\n")
        .splitToStream(Files.readString(LIST).strip())
        .filter(block -> !block.startsWith("#"))
        .map(block -> block.lines().map(line -> line.replaceFirst("^  \\w+: ?", "")).toList())
        .map(Mistake::of);
  }

  private static Mistake of(List<String> is) {
    return new Mistake(
        is.get(0), is.get(1), is.get(2), is.get(3), is.get(4), is.stream().skip(5).findFirst());
  }

  /** Rewrites this mistake's line {@code first}. */
  void storeFirst(String found) throws IOException {
    Pattern entry =
        Pattern.compile("(?m)^(" + Pattern.quote(description) + "\n(?:.*\n){4})(?:  first: .*\n)?");
    String line = Matcher.quoteReplacement("  first: " + found + "\n");
    Files.writeString(LIST, entry.matcher(Files.readString(LIST)).replaceFirst("$1" + line));
  }

  @Override
  public String toString() {
    return description;
  }
}
