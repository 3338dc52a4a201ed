package io.systole.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.cli.Options;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the command lines of the manual with the commands and options that exist. */
final class ManualCommandsTest {

  private static final Path TOP = Path.of("../..");
  private static final CommandTable TABLE = CommandTable.all();

  /** The table lacks these. The module that adds {@code demo} is built after this one. */
  private static final List<String> UNLISTED = List.of("help", "version", "completion", "demo");

  private static final Pattern FENCED = Pattern.compile("(?ms)^ *```.*?^ *```");
  private static final Pattern INDENTED = Pattern.compile("(?m)^ {4,}.*");
  private static final Pattern SPAN = Pattern.compile("`([^`]+)`");

  /** Ends where the shell or a comment takes over. A unit of that name is no command. */
  private static final Pattern CALL =
      Pattern.compile(
          "(?<![\\w<.=-])(?<!systemctl[^;|&]{0,60})"
              + "systole ([a-z](?:\"[^\"]*\"|'[^']*'|[^#|;&>)'\"])*)");

  private static final Pattern PACEMAKER =
      Pattern.compile("^[ $]*(crm\\w*|cibadmin|cibsecret|stonith_admin|attrd_updater|pcs) ");

  @Test
  void eachCommandAndOptionExists() throws IOException {
    List<String> faults = new ArrayList<>();
    int count = 0;
    for (Path page : pages("", "docs", "docs/operate", "docs/recipes", "docs/reference")) {
      for (String call : calls(Files.readString(page))) {
        count++;
        fault(call).ifPresent(fault -> faults.add(TOP.relativize(page) + ": " + fault));
      }
    }
    assertEquals(List.of(), faults);
    assertTrue(count > 300, "only " + count + " commands were found");
  }

  @Test
  void theEquivalentsExist() throws IOException {
    List<String> calls =
        Files.readAllLines(TOP.resolve("docs/reference/pacemaker-commands.md")).stream()
            .filter(line -> line.matches("\\| `(?!systole)[a-z].*"))
            .flatMap(row -> spans(row.substring(0, row.indexOf('|', 1))))
            .toList();
    assertTrue(calls.contains("fence-history"), calls::toString);
    assertEquals(List.of(), calls.stream().flatMap(call -> fault(call).stream()).toList());
  }

  @Test
  void theExamplesForAdministratorsUseSystole() throws IOException {
    for (Path page : pages("docs/operate")) {
      assertEquals(
          List.of(),
          codeLines(Files.readString(page)).filter(PACEMAKER.asPredicate()).toList(),
          page.toString());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          ~    systole resource wander web~                   | no command: resource wander web
          Run `systole status --wach`.                        | no option --wach: status --wach
          ~    systole simulate -LZ~                          | no option -Z: simulate -LZ
          ~    (umask 077; systole exprot >file)~             | no command: exprot
          ~    systole lock backup -- ./backup --all~         |
          ~    systole status # or --wach~                    |
          ~    systole resource update a --op 'monitor --x'~  |
          `systemctl restart systole corosync`, `systole cib` |
          """)
  void aWrongLineIsFound(String text, String expected) {
    assertEquals(
        Stream.ofNullable(expected).toList(),
        calls(text).stream().flatMap(call -> fault(call).stream()).toList());
  }

  private static List<Path> pages(String... folders) throws IOException {
    List<Path> pages = new ArrayList<>();
    for (String folder : folders) {
      try (Stream<Path> files = Files.list(TOP.resolve(folder))) {
        files.filter(file -> file.toString().endsWith(".md")).sorted().forEach(pages::add);
      }
    }
    return pages;
  }

  /** The arguments of each call of {@code systole} in the blocks and spans of a page. */
  private static List<String> calls(String page) {
    String prose = INDENTED.matcher(FENCED.matcher(page).replaceAll("")).replaceAll("");
    return Stream.concat(codeLines(page), spans(prose.replace('\n', ' ')))
        .flatMap(code -> CALL.matcher(code).results())
        .map(call -> call.group(1).strip())
        .toList();
  }

  private static Stream<String> codeLines(String page) {
    String joined = page.replace("\\\n", "");
    return Stream.concat(
            FENCED.matcher(joined).results(),
            INDENTED.matcher(FENCED.matcher(joined).replaceAll("")).results())
        .flatMap(block -> block.group().lines());
  }

  private static Stream<String> spans(String prose) {
    return SPAN.matcher(prose).results().map(span -> span.group(1));
  }

  private static Optional<String> fault(String call) {
    List<String> words =
        Splitter.on(' ').omitEmptyStrings().splitToList(call.replaceAll("\"[^\"]*\"|'[^']*'", "X"));
    Optional<CommandTable.Match> match = TABLE.match(words);
    if (match.isEmpty()) {
      boolean isGroup = words.size() == 1 && !TABLE.group(words.getFirst()).isEmpty();
      return isGroup || UNLISTED.contains(words.getFirst())
          ? Optional.empty()
          : Optional.of("no command: " + call);
    }
    Options options = Systole.optionsOf(match.get().command());
    return match.get().rest().stream()
        .takeWhile(word -> !word.equals("--"))
        .flatMap(ManualCommandsTest::optionsIn)
        .filter(option -> !options.hasOption(option))
        .findFirst()
        .map(option -> "no option " + option + ": " + call);
  }

  private static Stream<String> optionsIn(String word) {
    if (word.startsWith("--")) {
      return Stream.of(word.replaceFirst("=.*", ""));
    }
    return word.matches("-[a-zA-Z]+")
        ? word.substring(1).chars().mapToObj(letter -> "-" + (char) letter)
        : Stream.empty();
  }
}
