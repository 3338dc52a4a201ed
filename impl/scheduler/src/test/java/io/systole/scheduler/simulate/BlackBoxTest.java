package io.systole.scheduler.simulate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Multisets;
import com.google.common.io.Resources;
import io.systole.testing.cibs.Generators;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares whole simulations with Pacemaker's own tool, where it is installed: the same status, the
 * same changes with the same reasons, the same actions in the same order, the same status after.
 */
@Tag("lab")
class BlackBoxTest {

  private static final Path TOOL = Path.of("/usr/sbin/crm_simulate");
  private static final long NOW = 1_790_000_000L;
  private static final int CLUSTERS = 40;

  /** Each simulation that differs from that of Pacemaker 2.1.5, with its reason and its lines. */
  private static final String DIFFERENCES = "black-box-differences.txt";

  @TempDir Path folder;

  private String theirs(Element cib) throws IOException, InterruptedException {
    Path file = folder.resolve("cib.xml");
    Files.writeString(file, Xml.writeIndented(cib));
    Process process =
        new ProcessBuilder(TOOL.toString(), "-x", file.toString(), "-S")
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(true, process.waitFor(1, TimeUnit.MINUTES), "the tool does not end");
    return text;
  }

  private static List<String> bare(String text) {
    return text.lines().map(line -> line.replaceAll("\\s+", " ").strip()).toList();
  }

  /** The lines of only one report. If there are none, the first line that has another place. */
  private static List<String> difference(List<String> ours, List<String> theirs) {
    List<String> lines = new ArrayList<>();
    onlyIn(theirs, ours).forEach(line -> lines.add("    - " + line));
    onlyIn(ours, theirs).forEach(line -> lines.add("    + " + line));
    if (lines.isEmpty() && !ours.equals(theirs)) {
      lines.add("    earlier: " + ours.get(Arrays.mismatch(ours.toArray(), theirs.toArray())));
    }
    return lines;
  }

  private static Multiset<String> onlyIn(List<String> one, List<String> other) {
    return Multisets.difference(ImmutableMultiset.copyOf(one), ImmutableMultiset.copyOf(other));
  }

  @Test
  void saysWhatTheFieldsToolSays() throws Exception {
    assumeTrue(Files.isExecutable(TOOL), TOOL + " is not installed");
    List<String> found = new ArrayList<>();
    for (long seed = 0; seed < CLUSTERS; seed++) {
      Element cib = Generators.COLD.draw(seed);
      for (String step : List.of("cold", "running")) {
        Simulation.Outcome ours = Simulation.run(cib, SimulationRequest.execution(NOW));
        List<String> lines = difference(bare(ours.report()), bare(theirs(cib)));
        if (!lines.isEmpty()) {
          found.add("  " + seed + "-" + step);
          found.addAll(lines);
        }
        cib = Objects.requireNonNull(ours.output());
      }
    }
    List<String> listed =
        Resources.readLines(Resources.getResource(DIFFERENCES), StandardCharsets.UTF_8).stream()
            .filter(line -> line.startsWith("  "))
            .toList();
    assertEquals(byCase(listed), byCase(found));
  }

  /** The list is ordered by reasons, and a run by seeds. */
  private static String byCase(List<String> lines) {
    return Splitter.onPattern("\n(?=  \\S)")
        .splitToStream(String.join("\n", lines))
        .sorted()
        .collect(Collectors.joining("\n"));
  }
}
