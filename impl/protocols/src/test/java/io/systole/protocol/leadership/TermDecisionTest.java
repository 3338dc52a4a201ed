package io.systole.protocol.leadership;

import static io.systole.protocol.leadership.Rounds.SELF;
import static io.systole.protocol.leadership.Rounds.knowing;
import static io.systole.protocol.leadership.Rounds.listed;
import static io.systole.protocol.leadership.Rounds.moved;
import static io.systole.protocol.leadership.Rounds.nodes;
import static io.systole.protocol.leadership.Rounds.roundFacts;
import static io.systole.protocol.leadership.Rounds.view;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.lineage.Basis;
import io.systole.cib.options.OptionValues;
import io.systole.kernel.Epoch;
import io.systole.kernel.View;
import io.systole.protocol.cib.Keepers;
import io.systole.protocol.cib.ReasonForNoTerm;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The conditions of a decision that no model reaches alone, and the words of each obstacle. */
class TermDecisionTest {

  @ParameterizedTest
  @CsvSource({"true, false, false", "false, false, true", "true, true, true"})
  void eitherOptionLetsChangesGoWithoutFencing(String enabled, String before, boolean without) {
    OptionValues options =
        OptionValues.of(Map.of("fencing-enabled", enabled, "changes-before-fencing", before));

    assertEquals(new RoundFacts.Choices(false, false, without), RoundFacts.Choices.of(options));
  }

  @Test
  void keepersMayLackADiskThatTheyDoNotNeed() {
    RoundFacts roundFacts = roundFacts(view("123", "123", 2, true), "", "3");

    assertEquals(
        TermDecision.of(new Keepers(nodes("123"), 2)),
        new LeadershipRules(SELF, listed("123"), knowing(Votes.NONE, "123"), roundFacts)
            .decision());
  }

  @Test
  void loweredVotesNeedTheReplicasOfAMajority() {
    assertTrue(decision("12345", view("123", "12", 2, true), "").leads());
    assertFalse(decision("12345", view("123", "12", 2, true), "3").leads());
  }

  @Test
  void aViewIsDesertedOnlyIfStoppedNodesLeaveTooFewReplicas() {
    assertEquals(TermDecision.OF_QUORUM, decision("123", view("123", "12", 2, true), "3"));
    assertEquals(TermDecision.OF_QUORUM, decision("123", view("12", "12", 3, true), ""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          12   | 1   | 1  | true  | 1 | ''  | 2  | yet: n1 has not met n2 since its own start, and n2 may | or, if n2 is
          1234 | 12  | 12 | true  | 1 | ''  | 34 | yet: a running node has not met n3, n4 since           | or, if n3, n4 are
          12   | 1   | 1  | true  | 1 | 1   | 2  | now: n2 has left without handing its vote over         | start Systole on n2;
          123  | 123 | 1  | true  | 1 | ''  | 23 | while Systole does not run on n2, n3: the running      | start Systole on n2, n3;
          12   | 12  | 1  | true  | 1 | 1   | 2  | while Systole does not run on n2: the running          | start Systole on n2;
          1234 | 12  | 12 | true  | 1 | 12  | 34 | while Systole does not run on n3, n4: the running      | start Systole on n3, n4;
          123  | 1   | 1  | false | 1 | ''  | '' | changed without a quorum                               | start Systole on n2, n3;
          12   | 1   | 1  | true  | 2 | ''  | '' | yet: n1 has left the cluster before n2, which          | start Systole on n2;
          12   | 1   | 1  | false | 2 | ''  | '' | without a quorum: n1 has left the cluster before n2    | start Systole on n2;
          12   | 1   | 1  | true  | 1 | 1   | '' | until n2 is fenced, because it may                     | systole fence n2
          1234 | 12  | 12 | true  | 1 | 12  | '' | until n3, n4 are fenced, because they may              | systole fence n3
          """)
  void anObstacleNamesItsCauseAndItsRemedy(
      String listed,
      String reachable,
      String members,
      boolean quorate,
      String holder,
      String inStep,
      String down,
      String cause,
      String remedy) {
    NodeList all = listed(listed);
    View view = view(reachable, members, 1, quorate);
    LeadershipState state =
        knowing(moved("1", holder), "").with(PartitionHistory.NONE.inStepWith(nodes(inStep)));
    RoundFacts roundFacts = roundFacts(view, down, "");

    ReasonForNoTerm obstacle =
        new TermRefusalExplainer(SELF, nodes(holder).first(), roundFacts, all.nodes().keySet())
            .of(new MinorityPartitionAnalyzer(all, state, roundFacts));

    assertTrue(obstacle.reason().contains(cause), obstacle::reason);
    assertTrue(obstacle.remedy().contains(remedy), obstacle::remedy);
  }

  @Test
  void anAcknowledgementNamesKeepersOnlyIfVotesHaveDecided() {
    Keepers keepers = new Keepers(nodes("12"), 2);
    Keepers survivors = new Keepers(nodes("12"), 2, Optional.of(Basis.FENCING));
    LeadershipState state = knowing(Votes.NONE, "12");
    Epoch round = new Epoch(1, SELF);

    assertEquals(
        Optional.of(keepers), state.deciding(round, TermDecision.of(keepers)).keepers(nodes("12")));
    assertEquals(
        Optional.empty(), state.deciding(round, TermDecision.of(keepers)).keepers(nodes("123")));
    assertEquals(
        Optional.empty(), state.deciding(round, TermDecision.of(survivors)).keepers(nodes("12")));
  }

  private static TermDecision decision(String all, View view, String down) {
    return new LeadershipRules(SELF, listed(all), LeadershipState.NONE, roundFacts(view, down, ""))
        .decision();
  }
}
