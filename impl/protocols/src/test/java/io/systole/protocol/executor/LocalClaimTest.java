package io.systole.protocol.executor;

import static io.systole.protocol.executor.Samples.FIRST;
import static io.systole.protocol.executor.Samples.OK;
import static io.systole.protocol.executor.Samples.ended;
import static io.systole.protocol.executor.Samples.ordered;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.kernel.AgentName;
import io.systole.kernel.MachineRunner;
import io.systole.xml.Element;
import io.systole.xml.XmlException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which operations make and end a claim, and what it outlasts. */
final class LocalClaimTest {

  private static final String SHOWN =
      "<lrm_resources><lrm_resource id=\"a\" class=\"ocf\" provider=\"systole\" type=\"Dummy\""
          + " claim=\"promoted\"/></lrm_resources>";

  private final MachineRunner<ExecutorState, ExecutorEvent, ExecutorEffect> runner =
      Samples.runner(ExecutorState.initial(FIRST, 2));

  @ParameterizedTest
  @CsvSource({
    "start, STARTED",
    "start=1, STARTED",
    "migrate_from=1, STARTED",
    "start=0 migrate_to=0, STARTED",
    "start=0 stop, STARTED",
    "start=0 stop=1, STARTED",
    "start=0 stop=0, NONE",
    "start=0 monitor=7, NONE",
    "start=0 recurring=7, STARTED",
    "start=0 promote, PROMOTED",
    "start=0 promote=0 demote=1, PROMOTED",
    "start=0 promote=0 demote=0, STARTED",
    "start=0 promote=0 recurring=0, PROMOTED",
    "start=0 promote=0 monitor=0, STARTED",
    "start=0 promote=0 monitor=1, PROMOTED",
    "monitor, NONE",
    "monitor=0, STARTED",
    "monitor=1, STARTED",
    "monitor=5, NONE",
    "monitor=8, PROMOTED",
    "monitor=9, PROMOTED",
    "recurring=0, STARTED",
    "notify=0, NONE"
  })
  void aClaimFollowsTheOperations(String calls, LocalClaim expected) throws XmlException {
    play(calls);

    assertEquals(expected, claim(runner.state()));
    assertEquals(expected, claim(recalled(ExecutorJournalCodec.all(runner.state()))));
  }

  @ParameterizedTest
  @CsvSource({
    "start, STARTED",
    "start=0 stop=0, NONE",
    "start=0 stop=1, STARTED",
    "start=0 promote, PROMOTED",
    "start=0 promote=0, PROMOTED",
    "start=0 promote=0 demote=1, PROMOTED",
    "start=0 promote=0 demote=0, STARTED",
    "monitor=7, NONE",
    "monitor=8, PROMOTED"
  })
  void aJournalOfTheSecondFormatShowsItByItsHistory(String calls, LocalClaim expected)
      throws XmlException {
    play(calls);
    List<Element> former =
        ExecutorJournalCodec.all(runner.state()).stream()
            .map(line -> line.is("resource") ? line.without("claim").with("format", "2") : line)
            .toList();

    assertEquals(expected, claim(recalled(former)));
  }

  @Test
  void aHistoryShowsItAfterACleanUpAnOrderlyStopAndAJoin() {
    play("start=0 promote=0");
    ExecutorState state = runner.state();
    ExecutorMachine machine = new ExecutorMachine();
    var cleanUp = new ExecutorEvent.ForgetOrdered(FIRST, Samples.key(9, 1), "a");

    assertEquals(SHOWN, history(machine.step(state, cleanUp).state()));
    assertEquals(SHOWN, history(state.onlyClaims(_ -> true)));
    assertEquals(SHOWN, history(machine.step(state, new ExecutorEvent.Joined(FIRST, 0)).state()));
    assertEquals(-1, history(state).indexOf("claim="));
  }

  @ParameterizedTest
  @CsvSource({"stonith, '', fence_x", "ocf, pacemaker, remote"})
  void devicesAndConnectionsHaveNone(String standard, String provider, String type) {
    OperationOrder start =
        new OperationOrder(
            Samples.key(1, 1),
            "a",
            new AgentName(standard, provider, type),
            OperationKey.once("start"),
            ImmutableSortedMap.of());

    step(new ExecutorEvent.Ordered(FIRST, start, 0));
    assertEquals(LocalClaim.NONE, claim(runner.state()));
    step(ended(1, OK));
    assertEquals(LocalClaim.NONE, claim(runner.state()));
  }

  /** Each word is an operation with its exit code. One without a code still runs. */
  private void play(String calls) {
    int id = 0;
    for (String word : Splitter.on(' ').split(calls)) {
      List<String> call = Splitter.on('=').splitToList(word);
      id++;
      step(
          call.getFirst().equals("recurring")
              ? Samples.recurring(id, "a", 1000)
              : ordered(id, "a", call.getFirst()));
      if (call.size() > 1) {
        step(ended(id, new Outcome(Integer.parseInt(call.getLast()), Outcome.DONE, "")));
      }
    }
  }

  private void step(ExecutorEvent event) {
    assertEquals(Optional.empty(), runner.step(event, Samples.cause()).step().refusal());
  }

  private static ExecutorState recalled(List<Element> journal) throws XmlException {
    ExecutorState state = ExecutorState.initial(FIRST, 2);
    for (Element line : journal) {
      state = ExecutorJournalCodec.recall(state, line);
    }
    return state;
  }

  private static LocalClaim claim(ExecutorState state) {
    return Optional.ofNullable(state.resources().get("a"))
        .map(ManagedResource::claim)
        .orElse(LocalClaim.NONE);
  }

  private static String history(ExecutorState state) {
    return HistoryInCibFormat.resources(state, Samples.NODE).toString();
  }
}
