package io.systole.admin.laws;

import static com.google.common.collect.ImmutableSet.toImmutableSet;
import static io.systole.admin.Requests.file;
import static io.systole.admin.Requests.words;
import static io.systole.admin.SimulatedCluster.saved;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import com.google.common.collect.TreeMultiset;
import io.systole.admin.AdminException;
import io.systole.admin.SimulatedCluster;
import io.systole.admin.change.Changes;
import io.systole.admin.cib.PlanForecast;
import io.systole.admin.cib.SavedCib;
import io.systole.admin.plan.Step;
import io.systole.cib.CibException;
import io.systole.scheduler.state.Origin;
import io.systole.testing.seeds.Seeds;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * An action leads to the same plan as the same command of Pacemaker or pcs, where that has its
 * effect.
 */
@Tag("lab")
final class SamePlansTest {

  private static final Path PROGRAMS = Path.of("/usr/sbin");

  @TempDir private Path folder;
  private final Multiset<String> counts = TreeMultiset.create();

  @ParameterizedTest
  @CsvSource({"crm_, crm_resource, 1", "pcs, pcs, 12"})
  void onTheRegressionSuite(String prefix, String program, int every) throws Exception {
    assumeInstalled(program);
    compare(Subject.ofSuite(Seeds.ALL ? every : every * 150), prefix);
  }

  @Test
  void onDrawnCibs() throws Exception {
    assumeInstalled("crm_resource");
    compare(Subject.drawn(Seeds.count(4, 60)), "crm_");
    assertTrue(counts.contains("compared"));
  }

  private static void assumeInstalled(String program) {
    assumeTrue(Files.isExecutable(PROGRAMS.resolve(program)), "SKIPPED: there is no " + program);
  }

  private void compare(Stream<Subject> subjects, String prefix) throws Exception {
    List<String> faults = new ArrayList<>();
    for (Iterator<Subject> all = subjects.iterator(); all.hasNext(); ) {
      Subject subject = all.next();
      List<Deed> deeds =
          subject.deeds().all().stream().filter(one -> one.peer().startsWith(prefix)).toList();
      Deed deed = deeds.get(subject.random().nextInt(deeds.size()));
      Set<String> difference = difference(subject.cib(), deed);
      if (!difference.isEmpty()) {
        faults.add(deed.peer() + " " + subject.again("") + ": " + difference);
        System.out.println(faults.getLast());
      }
    }
    System.out.println(counts);

    assertEquals(List.of(), faults.stream().limit(3).toList());
  }

  private Set<String> difference(Element cib, Deed deed) throws Exception {
    Element ours;
    try {
      ours = Changes.onCopy(saved(""), cib, deed.action());
    } catch (AdminException refusal) {
      counts.add("refused here");
      return Set.of();
    }
    Optional<Element> theirs = byPeer(cib, deed.peer());
    if (theirs.isEmpty() || !keepsPromise(deed, cib, theirs.get())) {
      counts.add(theirs.isEmpty() ? "refused there" : "another effect there");
      return Set.of();
    }
    counts.add("compared");
    return Sets.symmetricDifference(steps(ours), steps(theirs.get()));
  }

  /** Those commands write into shared sets, and leave the values of members that overrule them. */
  private static boolean keepsPromise(Deed deed, Element before, Element after)
      throws CibException {
    Map<Facts.Key, String> facts = Facts.of(after);
    return (deed.text().equals("delete")
            || deed.peer().contains("constraint")
            || deed.effect().holds(new SimulatedCluster(after), facts))
        && Sets.symmetricDifference(Facts.of(before).entrySet(), facts.entrySet()).stream()
            .map(Map.Entry::getKey)
            .allMatch(deed.names());
  }

  private Optional<Element> byPeer(Element cib, String command) throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("cib.xml"),
            Xml.write(
                cib.with("crm_feature_set", "3.16.1").with("validate-with", "pacemaker-3.9")));
    ProcessBuilder builder =
        new ProcessBuilder(
                words(PROGRAMS + "/" + command + (command.startsWith("pcs") ? " -f " + file : "")))
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD);
    builder.environment().put("CIB_file", file.toString());
    Process process = builder.start();
    try {
      assertTrue(process.waitFor(Duration.ofMinutes(2)), command);
    } finally {
      process.destroyForcibly();
    }
    if (process.exitValue() != 0) {
      return Optional.empty();
    }
    Element configuration = SavedCib.read(file.toString()).child("configuration").orElseThrow();
    return Optional.of(cib.withoutChildren(part -> part.is("configuration")).plus(configuration));
  }

  private static Set<String> steps(Element cib) {
    return Step.of(PlanForecast.plan(cib, Instant.now().getEpochSecond(), Origin.LIVE)).stream()
        .map(Step::text)
        .collect(toImmutableSet());
  }
}
