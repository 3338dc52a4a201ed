package io.systole.admin.edits;

import static io.systole.admin.Requests.cloning;
import static io.systole.admin.Requests.constraint;
import static io.systole.admin.Requests.creation;
import static io.systole.admin.Requests.parameters;
import static io.systole.admin.Requests.settings;
import static io.systole.admin.Requests.words;
import static io.systole.admin.SimulatedCluster.saved;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.testing.cibs.ShortXml;
import io.systole.xml.Element;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The ids, sections and nodes of a draft, and the edits of a file of commands. */
final class DraftTest {

  @Test
  void sectionsStayUntilAnEditTouchesThem() throws Exception {
    Element cib = ShortXml.cib("<p id='a'/>", "<tags><tag id='t'/><tag id='t'/></tags><alerts/>");
    assertEquals(cib, new Draft(cib, Optional.empty()).cib());
    assertEquals(Element.of("cib"), new Draft(Element.of("cib"), Optional.empty()).cib());
  }

  @Test
  void aReplacedObjectFreesItsIdsAndReferences() throws Exception {
    Draft draft = draft("<p id='a'><meta id='m'/><params id-ref='s'/></p>");
    assertEquals(words("m-2 m-3 s-2"), Stream.of("m", "m", "s").map(draft::freeId).toList());
    assertTrue(draft.hasReferences());
    draft.put(Draft.RESOURCES, ShortXml.xml("<p id='a'/>"));
    assertEquals(words("m s"), Stream.of("m", "s").map(draft::freeId).toList());
    assertFalse(draft.hasReferences());
  }

  @Test
  void aFileMayNameNodesThatTheClusterLacks() throws Exception {
    Draft draft = Draft.forReplay(ShortXml.cib(""), Optional.empty());
    draft.put(Draft.RESOURCES, ShortXml.xml("<p id='far'/>"));
    assertEquals(Element.of("node", "id", "1", "uname", "n1"), draft.node("N1"));
    assertEquals(Element.of("node", "id", "n3", "uname", "n3"), draft.node("n3"));
    assertEquals(Optional.of("remote"), draft.node("far").attribute("type"));
    assertEquals(
        Optional.of("far"),
        draft("<p id='far' provider='pacemaker' type='remote'/>").node("far").attribute("uname"));
  }

  @ParameterizedTest
  @CsvSource({"true, a with c, a with c", "true, a b c, c b a", "false, a with c, c with a"})
  void aFileHasAChainOnlyWithFillersThatItDoesNotNeed(boolean file, String subjects, String set)
      throws Exception {
    Draft draft = file ? Draft.forReplay(ShortXml.cib(""), Optional.empty()) : draft("");
    words(subjects).forEach(id -> draft.put(Draft.RESOURCES, Element.of("primitive", "id", id)));
    constraint("colocation", subjects, "").edit(draft);
    assertEquals(
        words(set), AddConstraint.of(draft.objects(Draft.CONSTRAINTS).getFirst()).subjects());
  }

  @Test
  void aFileIsNotCheckedForUniqueParametersAndKeepsItsConstraints() throws Exception {
    Draft draft = Draft.forReplay(ShortXml.cib(""), Optional.of(saved("").agentCatalog()));
    for (String id : words("a b")) {
      creation(id, "address", settings("ip=1", "", "", "")).edit(draft);
    }
    parameters("b", "ip=1").edit(draft);
    constraint("location", "a n1", "").edit(draft);
    cloning("a", false).edit(draft);
    assertEquals(Optional.of("a"), draft.objects(Draft.CONSTRAINTS).getFirst().attribute("rsc"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"<meta id='s' priority='1'/>", "<meta id-ref='s'/>"})
  void membersThatAreSetAsideKeepTheirContainers(String set) throws Exception {
    Draft draft =
        draft("<clone id='k'>" + set + "<group id='g'><p id='a'/><p id='b'/></group></clone>");
    Element before = draft.cib();
    TemporaryStop.setAside(draft, List.of("b"));
    assertEquals(
        words("cli-restart-k cli-restart-g b"), draft.path("b").stream().map(Element::id).toList());
    assertEquals(
        List.of(Element.of("meta_attributes", "id-ref", "s"), draft.resource("cli-restart-g")),
        draft.resource("cli-restart-k").children());
    assertEquals(List.of(draft.resource("a")), draft.resource("g").children());
    assertEquals(List.of("cli-restart-k"), TemporaryStop.lift(draft, "b"));
    assertEquals(before, draft.cib());
  }

  @Test
  void onlyTheStopsOfAResourceAreLifted() throws Exception {
    Draft draft = draft("<p id='a'><meta id='own'>LATER</meta></p><p id='b'/>");
    TemporaryStop stop = TemporaryStop.lasting(10, Duration.ofSeconds(5));
    assertEquals(Instant.ofEpochSecond(16), stop.end());
    stop.ban(draft, "b", Optional.of("n1"));
    Element before = draft.cib();
    stop.ban(draft, "a", Optional.empty());
    stop.disable(draft, "a");
    assertEquals(words("cli-restart-a cli-restart-a-2"), TemporaryStop.lift(draft, "a"));
    assertEquals(before, draft.cib());
  }

  private static Draft draft(String resources) {
    return new Draft(ShortXml.cib(resources), Optional.empty());
  }
}
