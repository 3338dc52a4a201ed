package io.systole.refinement;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code spec/ties.txt} is true to the sources. The test writes its table to {@code target}. */
class TiesTest {

  private static final Path TOP = Path.of("..");
  private static final Pattern LEFT_OUT =
      Pattern.compile("package-info|.*(Event|Effect|Refusal|Invariants)");

  /** Lower this when further classes are tied. New rules belong in a machine with a graph. */
  private static final int MOST_UNTIED_LINES_OF_CONTROLLER = 400;

  private record Row(String part, String within, String tie, List<String> classes) {

    boolean isTied() {
      return tie.contains(" ");
    }
  }

  private record Source(Row row, String name, int lines) {}

  @Test
  void eachSpecificationAndTestExists() throws IOException {
    for (Row row : Iterables.filter(rows(), Row::isTied)) {
      List<String> tie = Splitter.on(' ').splitToList(row.tie());
      assertTrue(Files.exists(TOP.resolve("spec/" + tie.getFirst() + "/manifest.json")), row::tie);
      try (Stream<Path> tests = Files.walk(Path.of("src", "test", "java"))) {
        Path test =
            tests.filter(file -> file.endsWith(tie.getLast() + ".java")).findAny().orElseThrow();
        assertTrue(Files.readString(test).contains('"' + tie.getFirst() + '"'), row::tie);
      }
    }
  }

  @Test
  void fewLinesOfTheControllerAreNotTied() throws IOException {
    List<Source> sources = sources();
    Files.writeString(Path.of("target", "ties.md"), table(sources));

    int untied = lines(sources, "controller", row -> row.tie().equals("none"));
    assertTrue(untied <= MOST_UNTIED_LINES_OF_CONTROLLER, () -> untied + " lines are not tied");
  }

  private static List<Row> rows() throws IOException {
    return Files.readAllLines(TOP.resolve("spec/ties.txt")).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .map(Splitter.on('|').trimResults()::splitToList)
        .map(cells ->
            new Row(
                cells.get(0),
                cells.get(1),
                cells.get(2),
                Splitter.on(' ').splitToList(cells.get(3))))
        .toList();
  }

  /** The first row that names a class has it. A name without a class fails the test. */
  private static List<Source> sources() throws IOException {
    Map<Path, Source> sources = new LinkedHashMap<>();
    for (Row row : rows()) {
      String module =
          row.within().substring(0, row.within().indexOf('.')).replace("protocol", "protocols");
      Path folder =
          TOP.resolve(
              "impl/" + module + "/src/main/java/io/systole/" + row.within().replace('.', '/'));
      List<String> names = row.classes();
      if (names.equals(List.of("*"))) {
        try (Stream<Path> files = Files.list(folder)) {
          names =
              files
                  .map(MoreFiles::getNameWithoutExtension)
                  .filter(LEFT_OUT.asMatchPredicate().negate())
                  .sorted()
                  .toList();
        }
      }
      for (String name : names) {
        Path file = folder.resolve(name + ".java");
        sources.putIfAbsent(file, new Source(row, name, Files.readAllLines(file).size()));
      }
    }
    return List.copyOf(sources.values());
  }

  private static int lines(List<Source> sources, String part, Predicate<Row> counts) {
    return sources.stream()
        .filter(source -> source.row().part().equals(part) && counts.test(source.row()))
        .mapToInt(Source::lines)
        .sum();
  }

  private static String table(List<Source> sources) {
    StringBuilder page =
        new StringBuilder("| part | tied lines | none | moves |\n| --- | --- | --- | --- |\n");
    for (String part : sources.stream().map(source -> source.row().part()).distinct().toList()) {
      page.append("| " + part + " | " + lines(sources, part, Row::isTied));
      Stream.of("none", "moves")
          .forEach(
              kind -> page.append(" | " + lines(sources, part, row -> row.tie().equals(kind))));
      page.append(" |\n");
    }
    page.append("\n| part | class | lines | specification and test |\n| --- | --- | --- | --- |\n");
    for (Source source : sources) {
      Row row = source.row();
      if (!row.tie().equals("moves")) {
        page.append(
            String.format(
                Locale.ROOT,
                "| %s | `%s.%s` | %d | %s |%n",
                row.part(),
                row.within(),
                source.name(),
                source.lines(),
                row.tie()));
      }
    }
    return page.toString();
  }
}
