package io.systole.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.tools.command.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands while the environment names another CIB than that of the cluster. */
final class RedirectedCibTest {

  private static final String CIB =
      """
      <cib validate-with='pacemaker-3.9' epoch='1' num_updates='0' admin_epoch='0' have-quorum='1'>
      <configuration><crm_config><cluster_property_set id='o'>
      <nvpair id='o1' name='stonith-enabled' value='false'/></cluster_property_set></crm_config>
      <nodes><node id='1' uname='n1'/></nodes><resources>
      <group id='g'><primitive id='a' class='ocf' provider='systole' type='Dummy'/>
      <primitive id='b' class='ocf' provider='systole' type='Dummy'/></group>
      <clone id='c'><primitive id='p' class='ocf' provider='systole' type='Dummy'/></clone>
      </resources><constraints/></configuration><status>
      <node_state id='1' uname='n1' in_ccm='true' crmd='online' join='member' expected='member'>
      <transient_attributes id='1'><instance_attributes id='status-1'>
      <nvpair id='f1' name='fail-count-b#start_0' value='INFINITY'/></instance_attributes>
      </transient_attributes><lrm id='1'><lrm_resources>
      <lrm_resource id='p' class='ocf' provider='systole' type='Dummy'>
      <lrm_rsc_op id='p_last_failure_0' operation='monitor' interval='0' call-id='1' rc-code='5'
      op-status='0' transition-key='1:1:7:00000000-0000-0000-0000-000000000000'/>
      </lrm_resource></lrm_resources></lrm></node_state></status></cib>
      """;

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"CIB_shadow", "CIB_file", "CIB_port"})
  void everyCommandThatIsNotKnownToBeSafeIsRefused(String variable) {
    Set<String> all = new TreeSet<>(CommandTable.all().commands().keySet());
    Set<String> unknown = new TreeSet<>(CommandsAllowedOnOtherCib.ON_ANY_CIB);
    unknown.addAll(CommandsAllowedOnOtherCib.WITHOUT_CIB);
    unknown.removeAll(all);
    assertEquals(Set.of(), unknown);

    all.removeIf(CommandsAllowedOnOtherCib::contains);
    assertTrue(all.containsAll(List.of("node drain", "node stop", "fence", "cib revert")));
    for (String words : all) {
      // With arguments that no command takes, a missing guard harms nothing here.
      Invocation.Answer answer =
          Invocation.answer(
              name -> name.equals(variable) ? "1" : "", (words + " ! ! !").split(" ", -1));
      assertEquals(ExitCode.USAGE, answer.code(), words);
      assertTrue(answer.text().contains("without " + variable), answer::text);
    }
  }

  /** No node runs, so a command that bypasses the copy fails. */
  @ParameterizedTest
  @CsvSource({
    "resource stop g, Stopped",
    "resource start g, Started",
    "resource ban g N1, cli-ban-g-on-n1",
    "resource move g N1, node=\"n1\"",
    "node standby N1, standby",
    "node maintenance n1, maintenance",
    "cib upgrade --keep KEPT, pacemaker-4.0",
    "resource list,",
    "resource show g,",
    "node list,",
    "status,",
    "why N1,"
  })
  void aCommandWorksOnTheShadowCopy(String line, @Nullable String written) throws Exception {
    String after = run(line.replace("KEPT", folder.resolve("kept").toString()));

    assertTrue(written == null ? after.equals(CIB) : after.contains(written), after);
  }

  @ParameterizedTest
  @CsvSource({
    "g, fail-count-b",
    "a, fail-count-b",
    "b N1, fail-count-b",
    "c, p_last_failure_0",
    "p, p_last_failure_0"
  })
  void aCleanupCoversGroupsClonesAndFailedProbes(String arguments, String gone) throws Exception {
    assertFalse(run("resource cleanup " + arguments).contains(gone));
  }

  private String run(String line) throws Exception {
    Path copy = Files.writeString(folder.resolve("shadow.try"), CIB);
    Map<String, String> environment =
        Map.of(
            "CIB_shadow",
            "try",
            "CIB_shadow_dir",
            folder.toString(),
            "SYSTOLE_CONFIG",
            folder.resolve("absent").toString());
    Invocation.Answer answer =
        Invocation.answer(name -> environment.getOrDefault(name, ""), line.split(" ", -1));
    assertEquals(ExitCode.OK, answer.code(), answer::text);
    return Files.readString(copy);
  }
}
