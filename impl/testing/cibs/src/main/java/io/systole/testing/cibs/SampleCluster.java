package io.systole.testing.cibs;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.util.List;

/** Two online nodes with fencing. The resource {@code web} runs on {@code a}. */
public final class SampleCluster {
  public static final String CIB =
      """
      <cib validate-with='pacemaker-3.9' admin_epoch='0' epoch='1' num_updates='0'
           have-quorum='1' dc-uuid='2'>
        <configuration>
          <crm_config>
            <cluster_property_set id='o'><!--option--></cluster_property_set>
          </crm_config>
          <nodes><node id='1' uname='a'/><node id='2' uname='b'/></nodes>
          <resources>
            <primitive id='st' class='stonith' type='fence_x'>
              <instance_attributes id='i'>
                <nvpair id='d' name='pcmk_delay_base' value='2s'/>
              </instance_attributes>
              <operations><op id='st-m' name='monitor' interval='1h'/></operations>
            </primitive>
            <primitive id='web' class='ocf' provider='heartbeat' type='Dummy'>
              <meta_attributes id='m'>
                <nvpair id='s' name='resource-stickiness' value='1'/><!--meta-->
              </meta_attributes>
              <instance_attributes id='p'><!--parameter--></instance_attributes>
              <operations><op id='web-m' name='monitor' interval='10s'/></operations>
            </primitive>
          </resources>
          <constraints><!--location--></constraints>
        </configuration>
        <status>
          <node_state id='1' uname='a' in_ccm='true' crmd='online' join='member' expected='member'>
            <transient_attributes id='1'>
              <instance_attributes id='t'><!--transient--></instance_attributes>
            </transient_attributes>
            <lrm id='1'><lrm_resources>
              <lrm_resource id='web' class='ocf' provider='heartbeat' type='Dummy'>
                <lrm_rsc_op id='web_last_0' operation='start' operation_key='web_start_0'
                  call-id='1' rc-code='0' op-status='0' interval='0' transition-key='1:1:0:x'
                  op-digest='f2317cad3d54cec5d7d7aa7d0bf35cf8'/>
              </lrm_resource>
            </lrm_resources></lrm>
          </node_state>
          <node_state id='2' uname='b' in_ccm='true' crmd='online' join='member' expected='member'/>
        </status>
      </cib>
      """;

  public static final String A_IS_LOST =
      "'a' in_ccm='true' crmd='online' -> 'a' in_ccm='false' crmd='offline'";

  private SampleCluster() {}

  public static Element cib(String changes) throws XmlException {
    return Xml.parse(changed(CIB, changes));
  }

  /**
   * Makes changes that {@code &} separates: {@code OLD -> NEW}, or {@code PLACE NAME=VALUE} for a
   * place that a comment marks.
   */
  public static String changed(String text, String changes) {
    String result = text;
    for (String change : Splitter.on('&').trimResults().omitEmptyStrings().split(changes)) {
      List<String> parts =
          change.contains("->")
              ? Splitter.onPattern("(?<!-)->").trimResults().splitToList(change)
              : addition(change);
      assertTrue(result.contains(parts.getFirst()), change);
      result = result.replace(parts.getFirst(), parts.getLast());
    }
    return result;
  }

  private static List<String> addition(String change) {
    String[] words = change.split("[ =]", 3);
    String mark = "<!--" + words[0] + "-->";
    Element added =
        words[0].equals("location")
            ? Element.of(
                "rsc_location", "id", words[1], "rsc", "web", "node", "b", "score", words[2])
            : Element.of("nvpair", "id", words[1], "name", words[1], "value", words[2]);
    return List.of(mark, Xml.write(added) + mark);
  }
}
