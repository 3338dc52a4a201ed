package io.systole.admin.edits;

import static io.systole.admin.Requests.attributes;
import static io.systole.admin.Requests.constraint;
import static io.systole.admin.Requests.delete;
import static io.systole.admin.Requests.options;
import static io.systole.admin.Requests.pairs;
import static io.systole.admin.Requests.rename;
import static io.systole.admin.Requests.role;
import static io.systole.admin.Requests.words;
import static io.systole.admin.SimulatedCluster.saved;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.admin.AdminException;
import io.systole.admin.SimulatedCluster;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.listing.ConstraintList;
import io.systole.cib.secrets.RedactedData;
import io.systole.testing.cibs.ShortXml;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Constraints, fencing levels, alerts and options. */
final class ObjectsTest {

  private final SimulatedCluster cluster =
      saved(
          "<p id='a'/><p id='b'/><p id='c'/><p id='with'/><primitive id='pdu' class='stonith' type='fence_apc'/>");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          location | a N1 | score=5 | location a n1 id=location-a-N1 score=5/
          colocation | a b | "" | colocation a b score=INFINITY/
          colocation | a b c | "" | colocation c b a id=colocation-a-b-c score=INFINITY/
          colocation | a with c | "" | cib put constraints
          order | a b c | kind=Optional | order a b c kind=Optional/
          order | a with c | "" | order a then with then c/
          ticket | a site | "" | ticket a site/
          """)
  void aConstraintIsAdded(String kind, String subjects, String values, String expected)
      throws Exception {
    cluster.apply(constraint(kind, subjects, values));
    cluster.exports("+" + expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          location | a b c | "" | do not fit
          ticket | a b c | "" | do not fit
          order | a | "" | do not fit
          order | a b | id=c | the resource 'c' exists
          order | a b | id=cib-bootstrap-options | the id 'cib-bootstrap-options' exists
          order | a a | "" | named twice
          order | a x | "" | no resource 'x'
          order | a b | knd=1 | Did you mean kind
          location | a n3 | "" | no node
          location | a n1 | score=much | no score
          """)
  void aWrongConstraintIsRefused(String kind, String subjects, String values, String expected)
      throws Exception {
    cluster.refuses(constraint(kind, subjects, values), expected);
  }

  @Test
  void eachResourceOfAChainDependsOnTheNext() throws Exception {
    SimulatedCluster live = new SimulatedCluster(cluster.root());
    AddConstraint chain = constraint("colocation", "a b c", "");
    assertEquals(words("constraint add colocation a with b with c"), chain.words());
    live.apply(chain);
    live.apply(role("b", "Stopped"));
    assertEquals(
        List.of(0L, 1L),
        Stream.of("a", "c").map(id -> ActivePrimitives.count(live.state(), id)).toList());
    assertEquals(
        words("a b c"),
        ConstraintList.of(RedactedData.of(live.root()), Optional.empty())
            .constraints()
            .getFirst()
            .subjects());
  }

  @Test
  void theSpellingOfExportsIsASet() throws Exception {
    cluster.apply(
        new AddConstraint(
            AddConstraint.Type.COLOCATION, words("a b c"), Optional.empty(), pairs(""), false));
    cluster.exports("+colocation a b c score");
    cluster.noted("c with b with a");
    assertEquals(words("on with with"), AddConstraint.withoutFillers(words("on with with with")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          site eq 'east' | --rule site eq east role=Promoted score=7
          a eq 1 or defined b or c gt 2 | --rule a eq 1 or defined b or c gt 2 role
          not_defined a | --rule not_defined a role
          site eq 'far east' | far east
          """)
  void aRuleIsRead(String rule, String expected) throws Exception {
    cluster.apply(located(rule));
    cluster.exports("+" + expected);
  }

  @Test
  void aWrongRuleIsRefused() throws Exception {
    for (String rule :
        List.of(
            "a is 1",
            "defined",
            "a eq",
            "a eq 1 xor b eq 1",
            "defined a or defined b and defined c")) {
      cluster.refuses(located(rule), "is no rule");
    }
    assertEquals(
        "((date_expression operation=in_range start=2090-01-01 end=2090-12-31))",
        NodeAttributeRule.text(ShortXml.xml("<rule>" + ShortXml.LATER + "</rule>")));
  }

  @Test
  void levelsComeAndGo() throws Exception {
    for (AddFenceLevel level :
        List.of(
            level("N1", 1, "pdu"),
            level("n1", 9, "pdu"),
            level("site=east", 1, "pdu"),
            level("n[12]", 1, "pdu"))) {
      cluster.apply(level);
    }
    cluster.exports(
        "+add n1 1 pdu --id level-N1-1/",
        "+add n1 9 pdu/",
        "+add site=east 1 pdu/",
        "+add n[12] 1 pdu --pattern/");
    cluster.refuses(level("n1", 1, "pdu"), "level 1 already");
    cluster.refuses(level("n1", 0, "pdu"), "no level 0");
    cluster.refuses(level("n1", 10, "pdu"), "no level 10");
    cluster.refuses(level("n1", 2, "a"), "no fence device");
    cluster.refuses(level("n[", 2, "pdu"), "no pattern");
    DeleteFenceLevels first = new DeleteFenceLevels(new LevelTarget("N1", false), Optional.of(1));
    assertEquals(words("fence-level delete N1 1"), first.words());
    cluster.apply(first);
    cluster.refuses(first, "has no level 1");
    cluster.apply(new DeleteFenceLevels(first.target(), Optional.empty()));
    cluster.exports("-add n1", "+add site");
  }

  @Test
  void anAlertComesAndGoes() throws Exception {
    cluster.refuses(alert("a", "", ""), "no absolute path");
    cluster.refuses(alert("/a", "odd=1", ""), "no option of alerts");
    cluster.refuses(alert("/a", "", "odd"), "no kind of event");
    cluster.apply(alert("/a", "timeout=1", "fencing"));
    cluster.exports(
        "+alert create mail /a x=1 --meta timeout=1 --recipient me --recipient=-you --select fencing/");
    cluster.apply(new AddElement("tags", ShortXml.xml("<tag id='t'><obj_ref id='mail'/></tag>")));
    DeleteObjects deletion = new DeleteObjects(DeleteObjects.Type.ALERT, words("mail"));
    cluster.apply(deletion);
    cluster.refuses(deletion, "no alert 'mail'");
    assertEquals(4, cluster.configured().children().size());
    cluster.refuses(new AddElement("tag", Element.of("tag")), "Did you mean tags");
  }

  @Test
  void optionsAndAttributesAreChecked() throws Exception {
    cluster.refuses(options("resource-stickiness=1"), "--resource-defaults");
    cluster.refuses(options("timeout=1"), "--operation-defaults");
    cluster.refuses(options("batch-limit=x"), "no value");
    cluster.refuses(new SetNodeAttributes("n1", pairs(""), pairs("cpu=x")), "no amount");
    cluster.apply(new SetOptions(SetOptions.Scope.OPERATION_DEFAULTS, pairs("odd=1"), true));
    cluster.apply(new SetNodeAttributes("N2", pairs("site=east"), pairs("cpu=4")));
    cluster.exports(
        "+options set --operation-defaults odd=1 --force/",
        "+node attribute n2 site=east --utilization cpu=4/");
    assertTrue(cluster.find("nodes-2-utilization-cpu").isPresent());
    assertEquals(
        List.of(true, false, false, false),
        Stream.of("x", "1", "value++", "#default")
            .map(value -> OptionValidator.warning("crm_config", "batch-limit", value).isPresent())
            .toList());
    assertEquals(Optional.empty(), OptionValidator.warning("nodes", "batch-limit", "x"));
  }

  @Test
  void eachEditHasItsCommandLine() throws Exception {
    assertEquals(
        List.of(
            "resource delete a",
            "resource rename a b",
            "resource ungroup a",
            "resource unclone a",
            "resource group g a --before b",
            "alert delete a"),
        Stream.of(
                delete("a").edit(),
                rename("a", "b").edit(),
                new Ungroup("a"),
                new Unclone("a"),
                new MoveIntoGroup(
                    new GroupPosition("g", Optional.of("b"), Optional.empty()), words("a")),
                new DeleteObjects(DeleteObjects.Type.ALERT, words("a")))
            .map(edit -> String.join(" ", edit.words()))
            .toList());
  }

  @Test
  void aRuleFitsOnlyTheLocationOfOneResource() throws Exception {
    for (AddConstraint wrong :
        List.of(constraint("order", "a", ""), constraint("location", "a n1", ""))) {
      cluster.refuses(
          new AddConstraint(
              wrong.type(), wrong.subjects(), Optional.of("defined x"), pairs(""), true),
          "do not fit");
    }
    cluster.apply(new AddElement("tags", ShortXml.xml("<tag id='t'><obj_ref id='a'/></tag>")));
    cluster.refuses(constraint("order", "t x", ""), "no resource 'x'");
  }

  @Test
  void aLevelBelongsToOneTarget() throws Exception {
    for (AddFenceLevel level :
        List.of(
            level("n1", 1, "pdu"),
            level("n1", 2, "pdu"),
            level("n2", 1, "pdu"),
            level("a=b", 1, "pdu"),
            level("A=b", 1, "pdu"),
            new AddFenceLevel(new LevelTarget("n1", true), 1, words("pdu"), Optional.of("own")))) {
      cluster.apply(level);
    }
    cluster.refuses(level("=b", 1, "pdu"), "no node");
    cluster.refuses(level("a=b", 1, "pdu"), "level 1 already");
    cluster.apply(new DeleteFenceLevels(new LevelTarget("n1", false), Optional.of(1)));
    cluster.exports(
        "-add n1 1 pdu/", "+add n1 2 pdu/", "+add n2 1 pdu/", "+add n1 1 pdu --pattern --id own/");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          CLUSTER | nonsense=1 | See: systole options
          CLUSTER | batch-limt=1 | Did you mean batch-limit
          RESOURCE_DEFAULTS | timeout=1 | See: systole options
          OPERATION_DEFAULTS | resource-stickiness=1 | See: systole options
          """)
  void anUnknownOptionGetsAHint(SetOptions.Scope scope, String pair, String hint) throws Exception {
    cluster.refuses(new SetOptions(scope, pairs(pair), false), hint);
  }

  @Test
  void aTransientValueIsMentioned() throws Exception {
    cluster.cib().setTransient("n1", "site", Optional.of("west"));
    assertEquals("0.2.0", cluster.apply(attributes("n1", "site=east rack=1")).result().toString());
    assertEquals(
        "note: a transient value of site counts until n1 leaves the cluster", cluster.notices());
  }

  private static AddConstraint located(String rule) throws AdminException {
    return new AddConstraint(
        AddConstraint.Type.LOCATION,
        words("a"),
        Optional.of(rule),
        pairs("score=7 role=Promoted"),
        true);
  }

  private static AddFenceLevel level(String target, int index, String device) {
    return new AddFenceLevel(
        new LevelTarget(target, target.contains("[")), index, words(device), Optional.empty());
  }

  private static CreateAlert alert(String path, String values, String selected)
      throws AdminException {
    return new CreateAlert(
        "mail", path, pairs("x=1"), pairs(values), words("me -you"), words(selected));
  }
}
