package io.systole.cib.acl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.edit.CibChange;
import io.systole.cib.edit.CibEditCodec;
import io.systole.cib.edit.EditRefusalReason;
import io.systole.cib.edit.EditResult;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AclTest {

  private static final String CIB =
      """
      <cib epoch='1'><configuration>
        <crm_config><cluster_property_set id='o'><nvpair id='oe' name='enable-acl' value='true'/>
        </cluster_property_set></crm_config>
        <nodes><node id='1' uname='n1'/></nodes>
        <resources>
          <primitive id='web' class='ocf' provider='x' type='y'>
            <meta_attributes id='web-m'><nvpair id='web-role' name='target-role' value='Started'/>
            </meta_attributes>
            <instance_attributes id='web-i'><nvpair id='web-pw' name='password' value='secret'/>
            </instance_attributes>
          </primitive>
          <primitive id='db' class='ocf' provider='x' type='y'/>
        </resources>
        <acls>
          <acl_target id='anna'><role id='operator'/></acl_target>
          <acl_target id='u7' name='carl'><role id='operator'/></acl_target>
          <acl_group id='crew'><role id='reader'/></acl_group>
          <acl_role id='operator'>
            <acl_permission id='p1' kind='read' xpath='/cib'/>
            <acl_permission id='p2' kind='write' xpath="//nvpair[@name='target-role']"/>
            <acl_permission id='p3' kind='write' object-type='meta_attributes'/>
            <acl_permission id='p4' kind='deny' reference='web-pw'/>
          </acl_role>
          <acl_role id='reader'><acl_permission id='p5' kind='read' reference='web-role'/></acl_role>
        </acls>
      </configuration></cib>
      """;

  private static Cib cib() {
    try {
      return Cib.of(Xml.parse(CIB));
    } catch (XmlException | CibException e) {
      throw new IllegalStateException(e);
    }
  }

  private static final CibUser ANNA = CibUser.of("anna", ImmutableList.of());
  private static final CibUser BEN = CibUser.of("ben", ImmutableList.of("crew"));

  private static String seen(CibUser user) {
    Cib cib = cib();
    return Acl.of(cib, user).orElseThrow().visible(cib.root()).map(Xml::write).orElse("");
  }

  @Test
  void whatIsDeniedWithinWhatMayBeReadIsNotSeen() {
    String seen = seen(ANNA);
    assertTrue(seen.contains("id=\"web-i\""), seen);
    assertFalse(seen.contains("secret") || seen.contains("nvpair id=\"web-pw\""), seen);
  }

  @Test
  void whatMayBeReadStandsInNamesAndIdsAlone() {
    assertEquals(
        "<cib><configuration><resources><primitive id=\"web\"><meta_attributes id=\"web-m\">"
            + "<nvpair id=\"web-role\" name=\"target-role\" value=\"Started\"/></meta_attributes>"
            + "</primitive></resources></configuration></cib>",
        seen(BEN));
  }

  @Test
  void aTargetMayHaveANameBesideItsId() {
    assertEquals(seen(ANNA), seen(CibUser.of("carl", ImmutableList.of())));
    assertEquals("", seen(CibUser.of("u7", ImmutableList.of())));
  }

  @Test
  void noListAppliesWhileTheyAreOff() throws Exception {
    Cib off = Cib.of(Xml.parse(CIB.replace("value='true'", "value='false'")));
    assertTrue(Acl.of(off, ANNA).isEmpty());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          <modify><nvpair id='web-role' value='Stopped'/></modify>                 | done
          <modify create='true'><primitive id='db'><meta_attributes id='db-m'><nvpair id='db-r' name='target-role' value='Stopped'/></meta_attributes></primitive></modify> | done
          <modify><nvpair id='web-pw' value='mine'/></modify>                      | MISSING
          <delete xpath="//nvpair[@id='web-pw']"/>                                 | DENIED
          <delete section='resources'><primitive id='db'/></delete>                | DENIED
          <delete xpath="//nvpair[@id='web-role']"/>                               | INVALID
          <modify><primitive id='db' type='z'/></modify>                           | DENIED
          <modify><nvpair id='oe' value='false'/></modify>                         | DENIED
          <create section='resources'><primitive id='own' class='lsb' type='x'/></create> | DENIED
          <create section='resources'><primitive id='db' class='lsb' type='x'/></create> | EXISTS
          <modify><nvpair id='web-role' value='Stopped'/></modify><modify><nvpair id='oe' value='no'/></modify> | DENIED
          <replace section='acls'><acls/></replace>                                | DENIED
          <erase/>                                                                 | DENIED
          <bump/>                                                                  | DENIED
          <modify><nvpair id='web-role' value='Started'/></modify>                 | done
          <bump/><modify><nvpair id='web-role' value='Stopped'/></modify>          | done
          """)
  void aChangeIsMadeWholeOrNotAtAll(String edits, String outcome) throws Exception {
    CibChange change =
        CibEditCodec.readChange(
            Xml.parse("<change>" + edits.replace("<modify>", "<modify section=''>") + "</change>"));
    EditResult result = change.by(Optional.of(ANNA)).applyTo(cib());
    if (outcome.equals("done")) {
      assertInstanceOf(EditResult.Applied.class, result, result::toString);
    } else {
      EditResult.Refused refused = assertInstanceOf(EditResult.Refused.class, result);
      assertEquals(EditRefusalReason.valueOf(outcome), refused.fault(), refused::toString);
      assertFalse(refused.toString().contains("web-pw' value"), refused::toString);
    }
    assertInstanceOf(
        EditResult.class, change.by(Optional.empty()).applyTo(cib()), "the free are not asked");
  }

  /** The attempts of a user to guess the password of the resource web. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          <modify><nvpair id='web-pw' value='GUESS'/></modify>
          <modify section='' create='true'><nvpair id='web-pw' name='password' value='GUESS'/></modify>
          <modify create='true'><primitive id='web'><instance_attributes id='web-i'><nvpair id='web-pw' name='password' value='GUESS'/></instance_attributes></primitive></modify>
          <modify xpath="//nvpair[@id='web-pw']"><nvpair value='GUESS'/></modify>
          <replace section='resources'><nvpair id='web-pw' name='password' value='GUESS'/></replace>
          <replace xpath="//nvpair[@id='web-pw']"><nvpair id='web-pw' name='password' value='GUESS'/></replace>
          <delete section='resources'><nvpair value='GUESS'/></delete>
          <delete xpath="//nvpair[@value='GUESS']"/>
          <delete xpath="//nvpair[@value='GUESS']" all='true'/>
          <modify xpath="//nvpair[@id='web-role'][//@value='GUESS']"><nvpair value='Stopped'/></modify>
          <modify xpath="//primitive[.//nvpair[@value='GUESS']]//nvpair[@id='web-role']"><nvpair value='Started'/></modify>
          <create section='resources'><nvpair id='web-pw' name='password' value='GUESS'/></create>
          <patch><diff format='2'><version><source admin_epoch='0' epoch='1' num_updates='0'/><target admin_epoch='0' epoch='1' num_updates='0'/></version><change operation='modify' path="/cib/configuration/resources/primitive[@id='web']/instance_attributes[@id='web-i']/nvpair[@id='web-pw']"><change-list><change-attr name='value' operation='set' value='GUESS'/></change-list><change-result><nvpair id='web-pw' name='password' value='GUESS'/></change-result></change></diff></patch>
          """)
  void whoGuessesAHiddenValueIsNotToldWhetherItIsRight(String edit) throws Exception {
    assertEquals(outcome(edit, "wrong"), outcome(edit, "secret"));
  }

  /** All that a user learns, with the guess taken out of it. */
  private static String outcome(String edit, String guess) throws Exception {
    String whole = edit.replace("<modify>", "<modify section=''>").replace("GUESS", guess);
    CibChange change = CibEditCodec.readChange(Xml.parse("<change>" + whole + "</change>"));
    return switch (change.by(Optional.of(ANNA)).applyTo(cib())) {
      case EditResult.Applied applied -> applied.kind() + " " + applied.cib().version();
      case EditResult.Refused refused -> refused.toString().replace(guess, "GUESS");
    };
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          <modify><node id='1' uname='n1'/></modify>
          <modify section='nodes'><nodes><node id='1' uname='n1'/></nodes></modify>
          <modify xpath="//node"><node uname='n1'/></modify>
          """)
  void whatMayNotBeWrittenMayNotBeWrittenAsItIs(String edit) throws Exception {
    assertTrue(outcome(edit, "none").contains("DENIED"), outcome(edit, "none"));
  }

  /** Of elements that are there, that are not, and that stand deeper than they are asked for. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          <configuration><resources/></configuration>                                   | true  | false
          <configuration><resources><nvpair id='web-role'/></resources></configuration> | true  | true
          <configuration><resources><nvpair id='web-pw'/></resources></configuration>   | false | false
          <configuration><resources><nvpair id='n' name='target-role'/></resources></configuration> | true | true
          <configuration><resources><primitive id='new'/></resources></configuration>   | true  | false
          <status><node_state uname='n1'><meta_attributes/></node_state></status>       | true  | true
          <status/>                                                                     | true  | false
          """)
  void theListsAreAskedAboutWhatIsThereAndWhatIsNot(String part, boolean read, boolean write)
      throws Exception {
    Acl acl = Acl.of(cib(), ANNA).orElseThrow();
    ImmutableList<Element> twice = ImmutableList.of(Xml.parse(part), Xml.parse(part));
    assertEquals(ImmutableList.of(read, read), acl.permits(cib().root(), twice, false));
    assertEquals(ImmutableList.of(write, write), acl.permits(cib().root(), twice, true));
  }

  @Test
  void whatIsReadOnlyMayStandAroundAChange() throws Exception {
    String edit =
        "<modify><primitive id='web' type='y'><meta_attributes id='web-m'>"
            + "<nvpair id='web-role' value='Stopped'/></meta_attributes></primitive></modify>";
    assertEquals("CONFIGURATION 0.2.0", outcome(edit, "none"));
  }

  @Test
  void aListThatCannotBeFollowedAllowsNothingAndDeniesAll() throws Exception {
    Cib broken = Cib.of(Xml.parse(CIB.replace("reference='web-pw'", "xpath='//[['")));
    assertEquals(
        Optional.empty(),
        Acl.of(broken, ANNA).orElseThrow().visible(broken.root()).filter(e -> e.has("epoch")));
    Cib vain = Cib.of(Xml.parse(CIB.replace("xpath='/cib'", "xpath='//[['")));
    Element visible = Acl.of(vain, ANNA).orElseThrow().visible(vain.root()).orElseThrow();
    assertFalse(Xml.write(visible).contains("n1"));
  }
}
