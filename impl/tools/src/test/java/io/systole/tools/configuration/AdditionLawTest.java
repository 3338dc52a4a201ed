package io.systole.tools.configuration;

import static com.google.common.collect.ImmutableSet.toImmutableSet;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.Sets;
import io.systole.testing.seeds.Seeds;
import io.systole.tools.FileCommands;
import io.systole.tools.command.ExitCode;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code apply --add} removes nothing, adds all of its file, and changes nothing a second time. */
final class AdditionLawTest {

  private static final int COMMANDS = 30;

  @TempDir private Path folder;

  static LongStream seeds() {
    return Seeds.range(8, 100);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void ofDrawnConfigurations(long seed) throws Exception {
    FileCommands cluster = drawn("cluster", seed);
    for (String form : List.of("xml", "commands")) {
      cluster.run("apply --add --check " + export(cluster, form));
    }

    FileCommands other = drawn("other", ~seed);
    Path file = export(other, "commands");
    String before = Files.readString(cluster.file());
    Set<String> wanted = Sets.union(objects(cluster), objects(other));
    if (cluster.answer("apply --add --yes " + file).code() == ExitCode.OK) {
      assertEquals(wanted, objects(cluster));
      cluster.run("apply --add --check " + file);
    } else {
      // The two give one id to different things.
      assertEquals(before, Files.readString(cluster.file()));
    }
  }

  private FileCommands drawn(String name, long seed) throws Exception {
    FileCommands cluster = new FileCommands(folder.resolve(name));
    cluster.run("options set stonith-enabled=false");
    Stream.generate(new RandomCommands(seed)::next).limit(COMMANDS).forEach(cluster::answer);
    return cluster;
  }

  private Path export(FileCommands cluster, String form) throws Exception {
    return Files.writeString(folder.resolve("file"), cluster.run("export --output-as=" + form));
  }

  private static Set<String> objects(FileCommands cluster) throws Exception {
    return Xml.parse(cluster.run("export"))
        .descendants()
        .filter(one ->
            one.name()
                .matches(
                    "primitive|group|clone|rsc_(?!defaults).*|tag|alert|acl_role|fencing-level"))
        .map(Element::id)
        .collect(toImmutableSet());
  }
}
