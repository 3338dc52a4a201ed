package io.systole.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import io.systole.admin.AdminException;
import io.systole.admin.file.CommandFile;
import io.systole.testing.AclNode;
import io.systole.testing.LoneNode;
import io.systole.testing.cibs.Laws;
import io.systole.testing.cibs.MarkedSecrets;
import io.systole.testing.roles.Timeouts;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Terminal;
import io.systole.tools.pacemaker.PacemakerCommand;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** No command prints a marked password, unless the values of the configuration are its purpose. */
@Timeout(Timeouts.HANG_SECONDS)
final class SecretLawTest {

  private static final String NEVER = "never ";
  private static final String WEB =
      "<primitive id='web' class='ocf' provider='heartbeat' type='Dummy'/>";
  private static final String COROSYNC =
      "totem {\nversion: 2\n}\nnodelist {\nnode {\nname: n1\nnodeid: 1\nring0_addr: 127.0.0.1\n}\n}\n";

  @TempDir private static Path folder;
  private static LoneNode node;

  @BeforeAll
  static void start() throws Exception {
    Element cib = MarkedSecrets.sample();
    Element plain =
        Laws.rewritten(cib, one -> one.withoutChildren(child -> child.id().startsWith("law-")));
    Files.writeString(folder.resolve("FILE"), Xml.write(cib));
    Files.writeString(folder.resolve("PLAIN"), Xml.write(plain));
    Files.writeString(folder.resolve("WEB"), WEB);
    Files.writeString(
        folder.resolve("PIECE"), Xml.write(MarkedSecrets.in(Xml.parse(WEB.replace("web", "new")))));
    Files.writeString(folder.resolve("COROSYNC"), COROSYNC);
    node = AclNode.start(folder);
    for (Element section : cib.children()) {
      Element replace = Element.of("replace", "section", section.name()).plus(section);
      node.ask(Xml.write(Element.of("change").plus(replace)));
    }
    node.ask("<change><modify section=''><cib have-quorum='1' dc-uuid='1'/></modify></change>");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void theListHasEachCommand() throws IOException {
    List<String> calls = new ArrayList<>();
    for (String line : lines().toList()) {
      Splitter.on(", ").split(line.substring(NEVER.length())).forEach(one -> calls.add(one + " "));
    }
    assertEquals(
        List.of(),
        Stream.concat(CommandTable.all().commands().keySet().stream(), pacemakers())
            .filter(command -> calls.stream().noneMatch(call -> call.startsWith(command + " ")))
            .toList());
  }

  @ParameterizedTest
  @MethodSource("calls")
  void noOutputHasIt(String line) throws AdminException {
    String call = line.substring(NEVER.length());
    Invocation.Answer answer = run(call);
    assertNotEquals(ExitCode.USAGE, answer.code(), answer::text);
    if (line.startsWith("shows")) {
      assertTrue(MarkedSecrets.leak(answer.text()).isPresent(), answer::text);
      return;
    }
    assertEquals(Optional.empty(), MarkedSecrets.leak(answer.text()));
    for (String format : List.of("json", "xml", "html", "junit")) {
      assertEquals(
          Optional.empty(),
          MarkedSecrets.leak(run(call + " --output-as=" + format).text()),
          format);
    }
  }

  static Stream<String> calls() throws IOException {
    return lines().filter(line -> !line.startsWith(NEVER));
  }

  private static Stream<String> lines() throws IOException {
    return Files.readAllLines(Path.of("src/test/resources/secret-law.txt")).stream()
        .filter(line -> !line.isEmpty() && !line.startsWith("#"));
  }

  private static Stream<String> pacemakers() {
    return PacemakerCommands.all().stream().map(PacemakerCommand::name);
  }

  private static Invocation.Answer run(String call) throws AdminException {
    List<String> words =
        CommandFile.parse(call.replace("MARK", MarkedSecrets.MARK)).getFirst().words().stream()
            .map(word -> word.matches("[A-Z]+") ? folder.resolve(word).toString() : word)
            .toList();
    UnaryOperator<String> environment =
        name -> name.equals("SYSTOLE_CONFIG") ? node.file().toString() : "";
    if (pacemakers().noneMatch(words.getFirst()::equals)) {
      return Invocation.answer(environment, words.toArray(String[]::new));
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PrintStream both = new PrintStream(out, true, StandardCharsets.UTF_8);
    ExitCode code =
        new PacemakerCommands(PacemakerCommands.all(), new Terminal(both, both, false), environment)
            .run(words);
    return new Invocation.Answer(code, out.toString(StandardCharsets.UTF_8));
  }
}
