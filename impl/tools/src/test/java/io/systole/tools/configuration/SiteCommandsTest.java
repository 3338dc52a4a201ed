package io.systole.tools.configuration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.tools.FileCommands;
import io.systole.tools.Invocation;
import io.systole.tools.command.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The commands for changed constraints, tags, tickets and access lists, and the readable outputs.
 */
final class SiteCommandsTest {

  private FileCommands cluster;

  @BeforeEach
  void twoServices(@TempDir Path folder) throws Exception {
    cluster = new FileCommands(folder);
    cluster.run(
        "options set stonith-enabled=false",
        "resource create web Dummy fake=1",
        "resource create db Dummy",
        "constraint add location web on node1 score=5 id=home",
        "constraint add location db --rule 'site eq east' score=7 role=Started id=site",
        "constraint add order db then web id=after",
        "constraint add ticket web needs east id=needs");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          home score=9 | location web node1 id=home score=9
          home score= | location web node1 id=home score=INFINITY
          home node=NODE2 | location web node2 id=home score=5
          home --rule 'defined a' | location web --rule 'defined a' id=home score=5
          home --rule 'defined a' score-attribute=a | location web --rule 'defined a' id=home score-attribute=a
          site --rule 'a gt 1 or b gt 1' | location db --rule 'a gt 1 or b gt 1' id=site role=Started score=7
          site role= score=-INFINITY | location db --rule 'site eq east' id=site score=-INFINITY
          site node=node1 | location db node1 id=site role=Started score=7
          after kind=Optional | order db web id=after kind=Optional
          needs loss-policy=freeze | ticket web east id=needs loss-policy=freeze
          """)
  void aConstraintChangesInPlaceAndOnlyOnce(String words, String result) throws Exception {
    List<String> before = cluster.commands();
    cluster.run("constraint update " + words);
    assertEquals(
        List.of("constraint add " + result),
        cluster.commands().stream().filter(line -> !before.contains(line)).toList());
    assertEquals(before.size(), cluster.commands().size());
    String once = Files.readString(cluster.file());
    cluster.run("constraint update " + words);
    assertEquals(once, Files.readString(cluster.file()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          constraint update hom score=1 | Did you mean home
          constraint update home | nothing to change
          constraint update home id=other | keeps its id
          constraint update home scor=1 | Did you mean score
          constraint update home score=much | is no score
          constraint update home score-attribute=a | needs a rule
          constraint update home node=node9 | no node
          constraint update home node=node2 --rule 'defined a' | in place of its node
          constraint update after --rule 'defined a' | only a location
          tag set web db | exists already
          tag set t wep | Did you mean web
          tag set t web web | only once
          tag delete t | no tag
          acl role r look=/cib | is no permission
          acl role r read=web | is no permission
          acl role r read=id:wep | Did you mean web
          acl role r 'read=/cib[' | is no XPath
          acl role web read=/cib | exists already
          acl user alice nobody | no role
          acl delete alice | no role, user or group
          ticket grant west --yes | no ticket
          ticket grant east | Add --yes
          ticket revoke east | Add --yes
          fence-confirm node1 --yes | CIB_file
          resource switchover web | CIB_file
          """)
  void aWrongRequestNamesItsCauseAndChangesNothing(String line, String cause) throws Exception {
    String before = Files.readString(cluster.file());
    Invocation.Answer answer = cluster.answer(line);
    assertNotEquals(ExitCode.OK, answer.code());
    assertTrue(answer.text().contains(cause), answer::text);
    assertEquals(before, Files.readString(cluster.file()));
  }

  @Test
  void aTagStaysWhileAConstraintNamesIt() throws Exception {
    cluster.run(
        "tag set shop web", "tag set shop db web", "constraint add location shop on node2 id=both");
    assertEquals("shop\tdb web", cluster.run("tag list").strip());
    assertTrue(cluster.commands().contains("tag set shop db web"));
    assertEquals(ExitCode.UNSAFE, cluster.answer("tag delete shop").code());
    cluster.run("constraint delete both", "tag delete shop");
    assertEquals("", cluster.run("tag list"));
  }

  @Test
  void aTicketDecidesWhetherItsResourceRuns() throws Exception {
    cluster.settle();
    assertTrue(cluster.run("ticket grant east --dry-run").matches("(?s).*Start +web.*"));
    assertEquals("east\trevoked\tweb", cluster.run("ticket list").strip());
    cluster.run("ticket grant east --yes");
    cluster.settle();
    assertTrue(cluster.run("ticket standby east --dry-run").matches("(?s).*Stop +web.*"));
    assertEquals(
        "east\tgranted, standby\tweb", cluster.run("ticket standby east", "ticket list").strip());
    assertEquals(
        "east\trevoked\tweb",
        cluster.run("ticket activate east", "ticket revoke east -y", "ticket list").strip());
  }

  @Test
  void accessListsAreExportedAsTheyWereEntered() throws Exception {
    List<String> lines =
        List.of(
            "acl role viewer read=/cib 'deny=//nvpair[@name=\"password\"]'",
            "acl role writer write=id:web",
            "acl group operators viewer",
            "acl user alice viewer writer");
    assertTrue(cluster.run(lines.toArray(String[]::new)).contains("no effect until"));
    assertEquals(
        lines, cluster.commands().stream().filter(line -> line.startsWith("acl ")).toList());

    cluster.run(
        "acl user web viewer", "acl group 'staff@EXAMPLE' viewer", "resource update web fake=2");
    assertTrue(cluster.run("acl delete writer").contains("alice loses the role writer"));
    assertTrue(cluster.run("acl list").contains("user\talice\tviewer\n"));
    assertFalse(
        cluster.run("acl delete staff@EXAMPLE web", "acl list").matches("(?s).*(staff|web).*"));
  }

  @Test
  void aCallerIsWarnedOfTheLossOfTheOwnRights() throws Exception {
    cluster.run("acl role admin write=/cib", "acl role viewer read=/cib", "acl user alice admin");
    assertFalse(
        as("alice", "options", "set", "enable-acl=true", "--dry-run").contains("locks you out"));
    assertTrue(
        as("bob", "options", "set", "enable-acl=true", "--dry-run").contains("locks you out"));
    assertFalse(as("root", "options", "set", "enable-acl=true").contains("locks you out"));
    assertFalse(as("alice", "acl", "user", "bob", "viewer").contains("note:"));
    assertTrue(as("alice", "acl", "user", "alice", "viewer").contains("locks you out"));
  }

  private String as(String user, String... words) {
    Map<String, String> variables = Map.of("CIB_file", cluster.file().toString(), "CIB_user", user);
    Invocation.Answer answer = Invocation.answer(name -> variables.getOrDefault(name, ""), words);
    assertEquals(ExitCode.OK, answer.code(), answer::text);
    return answer.text();
  }

  @Test
  void anOptionShowsItsPresentValue() throws Exception {
    assertTrue(cluster.run("options fencing-enabled").contains("Value: false (as stonith-enabled"));
    assertTrue(cluster.run("options resource-stickiness").contains("Value: not set"));
    cluster.run("options set --resource-defaults resource-stickiness=5");
    assertTrue(cluster.run("options resource-stickiness").contains("Value: 5 "));
    assertFalse(cluster.run("options pcmk_host_check").contains("Value:"));
  }

  @Test
  void aResourceIsShownAsASummaryAndAsXml() throws Exception {
    cluster.run("resource update web password=geheim --force", "resource group shop web");
    String summary = cluster.run("resource show web --output-as=summary");
    for (String part :
        List.of("web (ocf:", "    fake=1\n", "    monitor ", "home: location web on node1")) {
      assertTrue(summary.contains(part), summary);
    }
    String group = cluster.run("resource show shop --output-as=summary");
    assertTrue(group.contains("fake=1"), group);
    assertFalse((summary + group).contains("geheim"));
    assertTrue(cluster.run("resource show web").contains("<primitive "));
  }

  @Test
  void anExportThatHasNoLastLineEndWorksWithANote(@TempDir Path folder) throws Exception {
    String whole = cluster.run("export --output-as=commands");
    Path cut = Files.writeString(folder.resolve("cut"), whole.strip());
    assertTrue(cluster.run("apply --yes " + cut).contains("may be cut off"));
    assertEquals(whole, cluster.run("export --output-as=commands"));
  }
}
