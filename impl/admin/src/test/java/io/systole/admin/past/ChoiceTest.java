package io.systole.admin.past;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import io.systole.admin.snapshots.SnapshotEntry;
import io.systole.node.snapshots.Snapshot;
import io.systole.node.snapshots.SnapshotKind;
import io.systole.node.snapshots.SnapshotName;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which of several snapshots answers a question. Each list has the newest one first. */
final class ChoiceTest {

  private static final Splitter WORDS = Splitter.on(' ').omitEmptyStrings();

  /** A plan is its minute, and its goals; {@code -} is the goal of a restart. */
  @ParameterizedTest
  @CsvSource({
    "9 db@b, 1",
    "9 db@b; 8 db@b; 7 db@a, 2",
    "9 db@b; 8 db@b ip@b; 7 db@b ip@b, 3",
    "9 db@b ip@b; 8 db@b, 1",
    "9 db@b; 8 db@; 7 db@b, 1",
    "9 -; 8 -, 1",
    "9 fenced; 8 fenced, 1",
    "39 db@b; 9 db@b, 2",
    "40 db@b; 9 db@b, 1"
  })
  void aChangeBeginsWithTheFirstPlanThatHasItsGoals(String plans, int length) {
    assertEquals(
        length,
        DecisionFinder.lengthOfChange(
            Splitter.on(';').splitToStream(plans).map(ChoiceTest::plan).toList()));
  }

  /** A state is its node, whether it has quorum, and its members. */
  @ParameterizedTest
  @CsvSource({
    "c false c; a true a b, c",
    "c false c; a true a b C, ''",
    "c false c; a false a, ''",
    "c true b c; a true a b, ''",
    "c true a b c; c false c; a true a b, ''",
    "c false c; a true a b c; a true a b, ''"
  })
  void aNodeIsCutOffIfOthersWentOnWithoutIt(String states, String cutOff) {
    List<SnapshotEntry> all =
        Splitter.on(';').splitToStream(states).map(ChoiceTest::state).toList();
    assertEquals(
        WORDS.splitToList(cutOff),
        PastSnapshot.cutOff(all).stream().map(SnapshotEntry::node).toList());
  }

  private static SnapshotEntry plan(String text) {
    List<String> words = WORDS.splitToList(text);
    ImmutableList<Snapshot.Decision> decisions =
        words.stream()
            .skip(1)
            .map(goal -> new Snapshot.Decision("", ImmutableList.of(), goal.replace("-", "")))
            .collect(toImmutableList());
    long millis = Duration.ofMinutes(Long.parseLong(words.getFirst())).toMillis();
    return new SnapshotEntry(
        "a",
        new SnapshotName(SnapshotKind.INPUT, 1, millis, 1),
        summary(true, List.of(), decisions));
  }

  private static SnapshotEntry state(String text) {
    List<String> words = WORDS.splitToList(text);
    return new SnapshotEntry(
        words.getFirst(),
        new SnapshotName(SnapshotKind.STATE, 1, 1, 1),
        summary(words.get(1).equals("true"), words.subList(2, words.size()), ImmutableList.of()));
  }

  private static Snapshot.Summary summary(
      boolean quorate, List<String> members, ImmutableList<Snapshot.Decision> decisions) {
    return new Snapshot.Summary(
        0, "", "", quorate, ImmutableList.copyOf(members), "", decisions, 0, ImmutableList.of());
  }
}
