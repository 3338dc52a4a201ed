package io.systole.tools.reference;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import io.systole.cib.schema.Grammar;
import io.systole.cib.schema.MessageGrammars;
import io.systole.tools.OutputGrammar;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import io.systole.xml.XmlLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each message and each output is explained by its grammar and a valid example. With {@code
 * -Dsystole.pages.write=true} the page of {@code systole.xml} is written anew.
 */
final class SchemaPagesTest {

  private static final Path TOP = Path.of("../..");
  private static final String WORDS = "words";

  static Stream<String> conversations() throws IOException {
    return exampled("ipc");
  }

  static Stream<String> outputs() throws IOException {
    return exampled("output");
  }

  private static Stream<String> exampled(String folder) throws IOException {
    try (Stream<Path> files = Files.list(TOP.resolve("schemas").resolve(folder + "/examples"))) {
      return files
          .map(file -> file.getFileName().toString().replace(".xml", ""))
          .sorted()
          .toList()
          .stream();
    }
  }

  @ParameterizedTest
  @MethodSource("conversations")
  void eachMessageHasACommentAndAValidExample(String role) throws Exception {
    String file = "schemas/ipc/" + role + ".rnc";
    SchemaText schema = schema(file);
    ImmutableList<Element> examples = examples("ipc", role);
    // The common messages have no bodies of their own, so use those of a role.
    Grammar grammar =
        MessageGrammars.shared().ofRole(role.equals(WORDS) ? "cib" : role).orElseThrow();
    assertAllValid(grammar, examples);
    for (var entry : schema.groups().entries()) {
      Optional<SchemaText.Definition> definition =
          schema.definitions().stream()
              .filter(d -> d.name().equals(entry.getValue()))
              .filter(d -> !d.element().isEmpty())
              .findFirst();
      definition.ifPresent(d -> {
        String frame = entry.getKey().replace("-body", "");
        assertFalse(d.told().isEmpty(), () -> "no comment on " + d.name() + " of " + role);
        assertTrue(
            examples.stream().anyMatch(one -> one.is(frame) && one.child(d.element()).isPresent()),
            () -> "no example of " + d.name() + " in " + entry.getKey() + " of " + role);
      });
    }
    assertLinked("ipc", "ipc", role);
  }

  @ParameterizedTest
  @MethodSource("outputs")
  void eachOutputHasAValidExample(String program) throws Exception {
    ImmutableList<Element> examples = examples("output", program);
    assertAllValid(OutputGrammar.of(program), examples);
    assertLinked("xml-output", "output", program);
  }

  @Test
  void thePageOfTheNodesConfigurationIsItsSchema() throws Exception {
    String example = Files.readString(TOP.resolve("schemas/examples/systole.xml"));
    assertAllValid(MessageGrammars.shared().ofNode(), ImmutableList.of(Xml.parse(example)));
    assertPage("systole-xml", ConfigurationPage.of(schema("schemas/systole.rnc"), example));
  }

  /** A page that could not be wrong would show nothing. */
  @Test
  void anExampleWithAFaultIsFound() throws Exception {
    Element wrong = Xml.parse("<request id='1'><query section='x' depth='2'/></request>");
    Grammar cib = MessageGrammars.shared().ofRole("cib").orElseThrow();
    assertEquals(
        "schemas/ipc/cib.rnc allows here attribute \"children\", \"user\" or \"xpath\"",
        cib.judge(wrong).getFirst().remedy());
  }

  private static SchemaText schema(String file) throws IOException {
    return SchemaText.parse(Files.readString(TOP.resolve(file)));
  }

  private static void assertLinked(String page, String folder, String name) throws IOException {
    String text = Files.readString(TOP.resolve("docs/reference/" + page + ".md"));
    assertTrue(text.contains(folder + "/" + name + ".rnc)"), name);
    assertTrue(text.contains(folder + "/examples/" + name + ".xml)"), name);
  }

  private static ImmutableList<Element> examples(String folder, String name)
      throws IOException, XmlException {
    Path file = TOP.resolve("schemas").resolve(folder).resolve("examples/" + name + ".xml");
    return Xml.parse(Files.readAllBytes(file), XmlLimits.MESSAGE).children();
  }

  private static void assertAllValid(Grammar grammar, ImmutableList<Element> examples) {
    assertFalse(examples.isEmpty());
    examples.forEach(example ->
        assertEquals(ImmutableList.of(), grammar.judge(example), () -> example.toString()));
  }

  private static void assertPage(String name, String page) throws IOException {
    Path file = TOP.resolve("docs/reference").resolve(name + ".md");
    if (Boolean.getBoolean("systole.pages.write")) {
      Files.writeString(file, page);
    }
    assertEquals(
        Files.exists(file) ? Files.readString(file) : "",
        page,
        () -> "run SchemaPagesTest with -Dsystole.pages.write=true and commit " + file);
  }
}
