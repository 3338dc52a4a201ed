package io.systole.cib.acl;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.Lists;
import io.systole.cib.Cib;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The ledger shows nothing of a hidden resource. */
final class LedgerAclFilterTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          //*[@id='nothing']          | of-web of-payroll both own
          //primitive[@id='payroll']  | of-web
          //lrm_resource              | of-web
          //node_state                | of-web
          """)
  void entriesFollowTheirResource(String denied, String seen) throws Exception {
    Element root =
        Xml.parse(
            """
            <cib admin_epoch='0' epoch='1' num_updates='0'><configuration>
            <resources><primitive id='web'/><primitive id='payroll'/></resources>
            <acls><acl_role id='r'><acl_permission id='all' kind='read' xpath='/cib'/>
            <acl_permission id='not' kind='deny' xpath="%s"/></acl_role>
            <acl_target id='alice'><role id='r'/></acl_target></acls></configuration><status>
            <node_state id='2' uname='n2'><lrm><lrm_resources><lrm_resource id='payroll:1'/>
            </lrm_resources></lrm></node_state>
            <ledger><intent id='of-web' resource='web' node='n1' meta='both'/>
            <intent id='of-payroll' resource='payroll:1' node='n2' meta='own'/>
            <intent_meta id='both' notify_start_resource='web:0 payroll:1'/>
            <intent_meta id='own' migrate_target='n1'/></ledger></status></cib>
            """
                .formatted(denied));
    Element ledger =
        Acl.asIfOn(Cib.of(root), CibUser.of("alice", List.of()))
            .flatMap(acl -> acl.visible(root))
            .flatMap(cib -> cib.at("status", "ledger"))
            .orElseThrow();
    assertEquals(seen, String.join(" ", Lists.transform(ledger.children(), Element::id)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          //*[@id='nothing']          | n1 web payroll:1 n2 web refused
          //primitive[@id='payroll']  | n1 web n2 web
          //node_state                | n1 web payroll:1
          """)
  void claimsAndRefusalsFollowTheirResourceAndNodes(String denied, String seen) throws Exception {
    Element root =
        Xml.parse(
            """
            <cib admin_epoch='0' epoch='1' num_updates='0'><configuration>
            <resources><primitive id='web'/><primitive id='payroll'/></resources>
            <acls><acl_role id='r'><acl_permission id='all' kind='read' xpath='/cib'/>
            <acl_permission id='not' kind='deny' xpath="%s"/></acl_role>
            <acl_target id='alice'><role id='r'/></acl_target></acls></configuration><status>
            <node_state id='2' uname='N2'/><ledger><claims>
            <holder id='n1'><claim id='web'/><claim id='payroll:1'/></holder>
            <holder id='n2'><claim id='web'/></holder></claims>
            <refusal id='refused' resource='payroll' node='n1' others='n2'/></ledger></status></cib>
            """
                .formatted(denied));
    Element ledger =
        Acl.asIfOn(Cib.of(root), CibUser.of("alice", List.of()))
            .flatMap(acl -> acl.visible(root))
            .flatMap(cib -> cib.at("status", "ledger"))
            .orElseThrow();
    List<String> ids = ledger.descendants().map(Element::id).filter(id -> !id.isEmpty()).toList();
    assertEquals(seen, String.join(" ", ids));
  }
}
