package io.systole.tools.configuration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import io.systole.tools.FileCommands;
import io.systole.tools.Invocation;
import io.systole.tools.command.ExitCode;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands that edit the configuration, seen through its export as commands. */
final class EditCommandsTest {

  private FileCommands cluster;

  @BeforeEach
  void aShop(@TempDir Path folder) throws Exception {
    cluster = new FileCommands(folder);
    cluster.run(
        "options set stonith-enabled=false",
        "resource create power stonith:fence_apc ip=p --bare",
        "resource create ip ocf:heartbeat:IPaddr2 ip=1 --bare --group shop",
        "resource create web ocf:heartbeat:nginx --bare --op 'monitor interval=10s' --group shop",
        "resource create db ocf:heartbeat:redis --bare",
        "constraint add order db then shop",
        "constraint add location web on node1 score=5",
        "fence-level add node1 1 power");
  }

  @Test
  void aResourceMayHaveTheNameOfAFiller() throws Exception {
    cluster.run(
        "resource create with ocf:heartbeat:redis --bare",
        "constraint add order power then with then db");
    assertTrue(cluster.run("export --output-as=commands").contains("power then with then db"));
  }

  /** Each change names the lines that come (+) and go (-), by a part of their text. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          resource update ip ip=2 nic=eth0 | +ip=2 nic=eth0; -ip=1
          resource update web --op 'monitor interval=30s timeout=5s' | +monitor interval=30s timeout=5s; -interval=10s
          resource update web --add-op 'monitor interval=1h OCF_CHECK_LEVEL=10' | +interval=10s' --op 'monitor interval=1h OCF_CHECK_LEVEL=10
          resource update web --remove-op monitor | -monitor
          resource update shop --meta priority=3 | +update shop --meta priority=3
          resource update db --utilization cpu=2 | +redis --utilization cpu=2
          resource delete db | -create db; -order
          resource delete ip web | -shop; -location
          resource delete shop | -create ip; -create web; -order; -location
          resource delete power | -fence-level
          resource rename shop store | +--group store; +order db store
          resource rename power pdu | +node1 1 pdu
          resource group shop power --before web | +ip=1 --group shop --bare/resource create power stonith:fence_apc ip=p --group shop
          resource group shop ip --after web | +--group shop --bare/resource create ip
          resource create fs Dummy --bare --group shop --before ip | +Dummy --group shop --bare/resource create ip
          resource ungroup web | +interval=10s' --bare; +order db shop
          resource ungroup shop | ---group; -order; +location web
          resource clone shop --meta clone-max=1 | +resource clone shop --meta clone-max=1; +order db shop-clone
          resource clone db --promotable | +clone db --meta notify=false --meta promotable=true
          resource create r redis --promotable --op 'monitor interval=7s' | +monitor interval=7s timeout=20s' --op 'monitor interval=9s role=Promoted
          resource unmanage shop | +is-managed=false
          constraint add colocation shop with db --score -INFINITY | +colocation shop db score=-INFINITY
          constraint add order power db shop kind=Optional | +order power db shop kind=Optional
          constraint add location db --rule 'a eq 1 or defined b' score=7 | +location db --rule 'a eq 1 or defined b' score=7
          constraint add ticket db needs site loss-policy=stop | +ticket db site loss-policy=stop
          constraint delete order-db-shop | -order
          options set fencing-enabled=true | +stonith-enabled=true; -fencing-enabled
          options unset fencing-enabled | -options set
          options set --resource-defaults resource-stickiness=9 | +--resource-defaults resource-stickiness=9
          options set --operation-defaults timeout=9s | +--operation-defaults timeout=9s
          node attribute NODE2 site=east --utilization cpu=4 | +node attribute node2 site=east --utilization cpu=4
          fence-level add 'node[12]' 2 power --pattern | +'node[12]' 2 power --pattern
          fence-level delete NODE1 | -fence-level
          alert create a /bin/a x=1 --recipient r --select fencing | +alert create a /bin/a x=1 --recipient r --select fencing
          """)
  void anEditHasItsEffect(String command, String expected) throws Exception {
    String before = Files.readString(cluster.file());
    assertTrue(
        cluster.run(command + " --dry-run").matches("(?s)(.*\n)?[-+~] .*"),
        "the preview shows a difference");
    assertEquals(before, Files.readString(cluster.file()));
    cluster.run(command);
    String commands = String.join("/", cluster.commands());
    assertFalse(commands.contains("cib put"), commands);
    for (String part : Splitter.on("; ").split(expected)) {
      assertEquals(
          part.startsWith("+"),
          commands.contains(part.substring(1)),
          () -> part + " in " + commands);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          resource update ip ipp=2 | Did you mean ip
          resource update ip ip= | is required
          resource update wbe port=1 | Did you mean web
          resource update shop port=1 | Name a member
          resource update web --meta migration-treshold=1 | Did you mean migration-threshold
          resource update web --op 'monitr interval=1s' | Did you mean monitor
          resource update web --op 'monitor timout=1s' | Did you mean timeout
          resource update web --op 'monitor timeout=soon' | no value of timeout
          resource update web --remove-op 'monitor interval=3s' | has no operation
          resource update power pcmk_host_lst=a | Did you mean pcmk_host_list
          resource update web | nothing to change
          resource create db Dummy | exists already
          resource create 1a Dummy | can't be an id
          resource create a Dummy --group db | not a group
          resource create a Dummy --group shop --after db | no other member
          resource rename db web | exists already
          resource clone web | Clone shop
          resource group shop db | part of a loop
          constraint add order web then db | part of a loop
          resource clone shop --promotable | cannot promote
          resource unclone db | not cloned
          resource restart db | needs the daemons
          resource stop db --wait | without CIB_file
          options set no-quorum-polcy=freeze | Did you mean no-quorum-policy
          options set no-quorum-policy=frezze | Did you mean freeze
          options set resource-stickiness=1 | --resource-defaults
          options unset stonith-enabeld | Did you mean stonith-enabled
          constraint add locaton db node1 | Did you mean location
          constraint add location db node3 | there is no node
          constraint add location db node1 score=much | is no score
          constraint add location db --rule 'a is 1' | is no rule
          constraint add order db db | named twice
          constraint add order db web knd=Optional | Did you mean kind
          constraint add order db web kind=Sometimes | kind
          constraint delete order-db-shp | Did you mean order-db-shop
          fence-level add node1 1 power | level 1 already
          fence-level add node1 2 db | no fence device
          fence-level delete node2 | has no level
          alert create a relative | no absolute path
          """)
  void aMistakeIsNamedAndChangesNothing(String command, String message) throws Exception {
    String before = Files.readString(cluster.file());
    Invocation.Answer answer = cluster.answer(command);
    assertNotEquals(ExitCode.OK, answer.code(), answer::text);
    assertTrue(answer.text().contains(message), answer::text);
    assertEquals(before, Files.readString(cluster.file()));
  }

  @Test
  void aPreviewShowsTheDifferenceAndThePlanAndHidesSecrets() throws Exception {
    cluster.settle();
    String text = cluster.run("resource update ip ip=2 --dry-run");
    assertTrue(text.startsWith("~ primitive ip\n    ~ parameter ip: 1 -> 2\n"), text);
    assertTrue(text.matches("(?s).*Restart +ip.*Restart +web.*"), text);
    String secret = cluster.run("resource update power password=swordfish --dry-run");
    assertTrue(secret.contains("parameter password") && !secret.contains("swordfish"), secret);
  }

  @Test
  void theStartOfAGroupOverrulesItsMembers() throws Exception {
    cluster.run("resource stop web", "resource start shop");
    assertFalse(Files.readString(cluster.file()).contains("Stopped"));
  }

  @Test
  void aDeletionLeavesTheRestOfSetsAndTags() throws Exception {
    cluster.run(
        "constraint add order power db web",
        "cib put tags '<tag id=\"t\"><obj_ref id=\"db\"/></tag>'",
        "constraint add location t node2",
        "resource delete db");
    assertEquals(
        "location-web-node1\tlocation web on node1 score=5\norder-power-db-web\torder power then web\n",
        cluster.run("constraint list"));
    assertFalse(Files.readString(cluster.file()).contains("<tag"));
  }

  @Test
  void theXmlOfAPreviewCanBeLoaded() throws Exception {
    Element shown = Xml.parse(cluster.run("resource create a Dummy fake=--x --clone --dry-run"));
    assertEquals("a-clone", shown.id());
  }
}
