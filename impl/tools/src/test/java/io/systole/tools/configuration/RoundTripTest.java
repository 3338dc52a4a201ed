package io.systole.tools.configuration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Ascii;
import io.systole.admin.AdminException;
import io.systole.admin.Caller;
import io.systole.admin.InputFiles;
import io.systole.admin.access.Session;
import io.systole.admin.change.Changes;
import io.systole.admin.file.Apply;
import io.systole.admin.file.WantedConfiguration;
import io.systole.cib.Cib;
import io.systole.cib.configuration.ConfigurationDiff;
import io.systole.cib.configuration.ConfigurationFile;
import io.systole.cib.configuration.ConfigurationMerge;
import io.systole.testing.cibs.Suites;
import io.systole.testing.seeds.Seeds;
import io.systole.tools.FileCommands;
import io.systole.tools.Invocation;
import io.systole.tools.command.ExitCode;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An export that is applied to an empty cluster gives the same configuration. */
@Tag("slow")
final class RoundTripTest {

  private static final int COMMANDS = 70;

  @TempDir private Path folder;

  /** {@code -Dsystole.seed=N} repeats a run. */
  static LongStream seeds() {
    return Seeds.range(12, 100);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void ofARandomConfiguration(long seed) throws Exception {
    FileCommands source = new FileCommands(folder.resolve("source"));
    RandomCommands commands = new RandomCommands(seed);
    long accepted =
        Stream.generate(commands::next)
            .limit(COMMANDS)
            .filter(words -> source.answer(words).code() == ExitCode.OK)
            .count();
    assertTrue(accepted >= COMMANDS / 5, () -> "only " + accepted + " commands were accepted");
    for (String form : List.of("xml", "commands")) {
      FileCommands target = new FileCommands(folder.resolve(form));
      String exported = source.run("export --output-as=" + form);
      Path file = Files.writeString(folder.resolve(form + ".file"), exported);
      target.run("apply --yes " + file, "apply --check " + file);
      source.run("apply --check " + file);
      assertEquals(exported, target.run("export --output-as=" + form));
      assertEquals(
          List.of(), ConfigurationDiff.between(exportOf(source), exportOf(target)).lines());
    }
  }

  private static Element exportOf(FileCommands cluster) throws Exception {
    return Xml.parse(cluster.run("export"));
  }

  @Test
  void ofEachCibOfTheRegressionSuite() throws Exception {
    Path suite = Suites.require("cts-scheduler/xml");
    List<Path> files;
    try (Stream<Path> all = Files.list(suite)) {
      files = all.filter(file -> file.toString().endsWith(".xml")).sorted().toList();
    }
    assertTrue(files.size() > 600, "the suite is incomplete");
    List<String> faults = new ArrayList<>();
    for (Path file : files) {
      try {
        roundTrip(InputFiles.document(file.toString()));
      } catch (AdminException | AssertionError e) {
        faults.add(
            file.getFileName() + ": " + Ascii.truncate(String.valueOf(e.getMessage()), 300, "..."));
      }
    }
    assertEquals("", String.join("\n", faults));
  }

  private void roundTrip(Element cib) throws Exception {
    Element exported = ConfigurationFile.exported(cib);
    Path target = Files.writeString(folder.resolve("cib.xml"), Xml.write(Cib.empty().root()));
    Path file = Files.writeString(folder.resolve("export.xml"), Xml.writeIndented(exported));
    UnaryOperator<String> environment = name -> name.equals("CIB_file") ? target.toString() : "";
    try (Session session =
        new Session(folder.resolve("no-node"), new Caller("test", environment, false, _ -> {}))) {
      Apply apply =
          new Apply(
              WantedConfiguration.read(
                  file.toString(),
                  _ -> {
                    throw new AssertionError("it is XML");
                  }),
              Optional.empty());
      assertTrue(Changes.apply(session, apply.forced(), Instant.EPOCH, _ -> {}).result().changes());
      assertEquals(exported, ConfigurationFile.exported(session.cib().query("")));
      assertTrue(ConfigurationFile.same(cib, session.cib().query("")));
    }
    Invocation.Answer check = Invocation.answer(environment, "apply", "--check", file.toString());
    assertEquals(ExitCode.OK, check.code(), check::text);
    assertEquals(cib, new ConfigurationMerge(cib, exported, false).merged());
  }
}
