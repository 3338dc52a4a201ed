package io.systole.admin.edits;

import static io.systole.admin.Requests.attributes;
import static io.systole.admin.Requests.delete;
import static io.systole.admin.Requests.file;
import static io.systole.admin.Requests.meta;
import static io.systole.admin.Requests.options;
import static io.systole.admin.Requests.pairs;
import static io.systole.admin.Requests.parameters;
import static io.systole.admin.Requests.rename;
import static io.systole.admin.Requests.role;
import static io.systole.admin.Requests.settings;
import static io.systole.admin.SimulatedCluster.running;
import static io.systole.admin.SimulatedCluster.saved;
import static io.systole.testing.cibs.ShortXml.acls;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.admin.AdminException;
import io.systole.admin.SimulatedCluster;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.settings.EffectiveSettings;
import io.systole.testing.cibs.ShortXml;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A new value holds for its owner, and for nobody else. */
final class SettingWriterTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          <params fake='1'/> | "" | fake=2 | fake=2 | 1
          <params fake='#default'/> | "" | fake=2 | fake=2 | 1
          <params fake='1'/> | "" | fake=value++ | fake=value++ | 1
          <params state='1'/> | "" | fake=2 | fake=2 state=1 | 1
          <params state='1'>LATER</params> | "" | fake=2 | fake=2 | 2
          <params score='INFINITY' fake='1'>ON_N1</params> | "" | fake=2 | fake=2 | 2
          <params score='5' state='1'/><params fake='1'>ON_N1</params> | "" | fake=2 | fake=2 state=1 | 2
          <params state='1'/><params fake='1'>ON_N1</params> | "" | fake=2 | fake=2 state=1 | 3
          <params id='s' fake='1'/> | <params id-ref='s'/> | fake=2 | fake=2 | 2
          <params id-ref='s'/> | <params id='s' fake='1'/> | fake=2 | fake=2 | 2
          <params><nvpair id='v' name='fake' value='1'/></params> | <params><nvpair id-ref='v'/></params> | fake=2 | fake=2 | 2
          <params><nvpair id-ref='v'/></params> | <params><nvpair id='v' name='fake' value='1'/></params> | fake=2 | fake=2 | 1
          <params fake='1'/><params fake='2' state='3'/> | "" | fake= | state=3 | 2
          <params id='s' fake='1' state='3'/> | <params id-ref='s'/> | fake= | state=3 | 1
          <params id-ref='s'/> | <params id='s' fake='1' state='3'/> | fake= | state=3 | 1
          <params><nvpair id='v' name='fake' value='1'/></params> | <params><nvpair id-ref='v' name='state'/></params> | fake= | "" | 1
          """)
  void anUpdateReachesOnlyItsResource(
      String own, String other, String update, String expected, int sets) throws Exception {
    SimulatedCluster cluster = saved("<p id='a'>" + own + "</p><p id='b'>" + other + "</p>");
    String before = cluster.values("b");
    cluster.apply(parameters("a", update));
    assertEquals(expected, cluster.values("a"));
    assertEquals(before, cluster.values("b"));
    assertEquals(sets, cluster.find("a").orElseThrow().children().size());
  }

  @Test
  void anOverruledRuleCountsAgainAfterTheRemoval() throws Exception {
    SimulatedCluster cluster = saved("<p id='a'><params id='s' fake='1'>ON_N1</params></p>");
    cluster.apply(parameters("a", "fake=2"));
    cluster.noted("overrules the set s");
    cluster.apply(parameters("a", "fake="));
    cluster.noted("still comes from the set s");
    assertEquals("fake=1", cluster.values("a"));
  }

  @Test
  void aStopOverrulesMembersAndTheirTemplates() throws Exception {
    SimulatedCluster cluster =
        running(
            "<template id='t'><meta target-role='Started'/></template><group id='g'><p id='a' template='t'/><p id='b'/></group><p id='c' template='t'/>");
    cluster.apply(role("g", "Stopped"));
    assertEquals(List.of("stop b n1", "stop a n1"), cluster.operations());
    assertEquals(List.of(), cluster.find("b").orElseThrow().children());
    assertEquals("", cluster.notices());
  }

  @Test
  void anOptionKeepsItsSpellingAndAvoidsTheSetsOfAgents() throws Exception {
    SimulatedCluster cluster =
        saved(
            "<clone id='c'><meta master-max='1'/><p id='a'/></clone>",
            "<crm_config><options id='mysql' stonith-enabled='false' note='x'/></crm_config>");
    cluster.apply(options("fencing-enabled=off batch-limit=3 note="));
    cluster.apply(meta("c", "promoted-max=2"));
    cluster.exports("-fencing-enabled", "-note", "+master-max=2", "-promoted-max");
    assertEquals(
        "3",
        cluster.find("cib-bootstrap-options-batch-limit").orElseThrow().attribute("value", ""));
    cluster.refuses(options("note="), "there is no cluster option");
  }

  @Test
  void aValueThatCannotCountIsRefused() throws Exception {
    saved(
            "",
            "<crm_config><options id='cib-bootstrap-options' batch-limit='1'>LATER</options></crm_config>")
        .refuses(options("batch-limit=2"), "would overrule");
  }

  @Test
  void defaultsOfCertainAgentsStayExceptions() throws Exception {
    SimulatedCluster cluster =
        saved(
            "<p id='a'/><p id='b' type='other'/>",
            "<rsc_defaults><meta priority='1'><rule score='0'><rsc_expression type='plain'/></rule></meta></rsc_defaults>");
    cluster.apply(new SetOptions(SetOptions.Scope.RESOURCE_DEFAULTS, pairs("priority=2"), false));
    assertEquals("priority=1 priority=2", cluster.values("a") + " " + cluster.values("b"));
  }

  @Test
  void removalsFromSharedDefaultsAndAttributesLeaveTheOtherUsers() throws Exception {
    SimulatedCluster cluster =
        saved(
            "<p id='a'><meta id-ref='d'/><params id-ref='s'/></p>",
            "<rsc_defaults><meta id='d' priority='1'/></rsc_defaults><nodes><node id='1' uname='n1'><params id='s' site='east'/></node></nodes>");
    cluster.apply(new SetOptions(SetOptions.Scope.RESOURCE_DEFAULTS, pairs("priority="), false));
    cluster.apply(attributes("n1", "site="));
    assertEquals("priority=1 site=east", cluster.values("a"));
    cluster.noted("the users of s get copies");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          <p id='a'><params fake='lrm://'/></p>
          <group id='g'><params fake='lrm://'/><p id='a'/></group>
          <template id='t'><params fake='lrm://'/></template><p id='a' template='t'/>
          <p id='b'><params id='s' fake='lrm://'>LATER</params></p><p id='a'><params id-ref='s'/></p>
          """)
  void aSecretStaysOutOfTheCib(String resources) throws Exception {
    SimulatedCluster cluster = saved(resources);
    cluster.refuses(parameters("a", "fake=clear"), "systole secret set a fake");
    cluster.refuses(file(ShortXml.cib(resources.replace("lrm://", "clear"))), "is a secret");
    cluster.refuses(rename("a", "c"), "stored under its id");
    cluster.apply(parameters("a", "state=1"));
  }

  @Test
  void noEditAcceptsThePlaceholder() throws Exception {
    SimulatedCluster cluster =
        saved("<p id='a'><params fake='1'/></p><p id='old'><params fake='(hidden)'/></p>");
    cluster.refuses(parameters("a", "fake=(hidden)"), "placeholder");
    cluster.refuses(parameters("a", "state=db://me:(hidden)@host"), "placeholder");
    cluster.apply(delete("a"));
  }

  @Test
  void aUserEditsBesideAPasswordThatSheCannotSee() throws Exception {
    SimulatedCluster cluster =
        saved(
                "<p id='a'><params password='x' fake='1'/></p>",
                acls("write a", "deny //nvpair[@name='password']"))
            .asAlice();
    cluster.apply(
        new UpdateResource(
            "a", settings("fake= state=2", "priority=1", "cpu=1", "monitor"), false));
    assertEquals("cpu=1 password=x priority=1 state=2", cluster.values("a"));
  }

  @Test
  void aHiddenUserOfASetIsLeftAlone() throws Exception {
    SimulatedCluster cluster =
        running(
                "<p id='a'><meta id='s' priority='1'/></p><p id='b'><meta id-ref='s'/></p>",
                acls("write a"))
            .asAlice();
    cluster.apply(role("a", "Stopped"));
    assertEquals(List.of("stop a n1"), cluster.operations());
    cluster.refuses(meta("a", "priority="), "a hidden part");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          <params id='s' score='9' fake='1'/> | overrules
          <params id='s' fake='lrm://'/> | is a secret
          """)
  void aHiddenValueIsRespected(String set, String refusal) throws Exception {
    saved("<p id='a'>" + set + "</p>", acls("write a", "deny s"))
        .asAlice()
        .refuses(parameters("a", "fake=2"), refusal);
  }

  @Test
  void aResourceOfAHiddenTemplateCanBeRenamed() throws Exception {
    SimulatedCluster cluster =
        saved("<template id='t'/><p id='a' template='t'/>", acls("write /cib", "deny t")).asAlice();
    cluster.apply(rename("a", "b"));
    assertEquals(List.of("b"), CibFragments.resourceIds(cluster.root()));
    cluster.refuses(meta("b", "note=(hidden)"), "placeholder");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "<params id='s' fake='1'/>",
        "<params id='s' state='1'>LATER</params>",
        "<params fake='1'/><params id='s' fake='1'/>"
      })
  void aSecretTakesThePlaceOfItsValue(String sets) throws Exception {
    SimulatedCluster before =
        saved(
            "<p id='a'>"
                + sets
                + "</p><p id='b'><params id-ref='s'/></p><p id='c'><params fake='1'/><params fake='2'/></p>");
    Draft draft = new Draft(before.root(), Optional.empty());
    SettingWriter.replaceParameter(draft, draft.resource("a"), "fake", "lrm://");
    SimulatedCluster after = new SimulatedCluster(draft.cib());
    assertEquals("fake=lrm://", after.values("a"));
    assertEquals(
        Set.of("lrm://"),
        new EffectiveSettings(after.root(), 0).possibleParameters("a").get("fake"));
    assertEquals(before.values("b"), after.values("b"));
    assertThrows(
        AdminException.class,
        () -> SettingWriter.replaceParameter(draft, draft.resource("c"), "fake", "lrm://"));
  }

  @Test
  void aParameterHasNoOtherSpelling() throws Exception {
    SimulatedCluster cluster = saved("<p id='a'><params master-max='1'/></p>");
    cluster.apply(new UpdateResource("a", settings("promoted-max=2", "", "", ""), true));
    assertEquals("master-max=1 promoted-max=2", cluster.values("a"));
  }

  @Test
  void aNewValueGoesIntoTheUsualSet() throws Exception {
    SimulatedCluster cluster =
        saved(
            "<p id='a'><params id='s' score='1'/><params id='a-instance_attributes'/><params id='t'/></p>");
    cluster.apply(parameters("a", "fake=1"));
    assertTrue(cluster.find("a-instance_attributes-fake").isPresent());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          <op_expression name='stop'/> | -1
          <date_expression operation='gt' start='2090-01-01'/> | 1
          """)
  void aDefaultOverrulesARuleButNoException(String condition, String score) throws Exception {
    SimulatedCluster cluster =
        saved(
            "",
            "<op_defaults><meta timeout='1'><rule score='0'>"
                + condition
                + "</rule></meta></op_defaults>");
    cluster.apply(new SetOptions(SetOptions.Scope.OPERATION_DEFAULTS, pairs("timeout=2"), false));
    assertEquals(
        Optional.of(score), cluster.find("op_defaults-options").orElseThrow().attribute("score"));
  }

  @Test
  void aSecretReplacesAReferenceToAPair() throws Exception {
    Draft draft =
        new Draft(
            ShortXml.cib(
                "<p id='a'><params><nvpair id-ref='v' name='fake'/></params></p><p id='b'><params><nvpair id='v' name='state' value='1'/></params></p>"),
            Optional.empty());
    SettingWriter.replaceParameter(draft, draft.resource("a"), "fake", "lrm://");
    SimulatedCluster after = new SimulatedCluster(draft.cib());
    assertEquals("fake=lrm:// state=1", after.values("a") + " " + after.values("b"));
  }
}
