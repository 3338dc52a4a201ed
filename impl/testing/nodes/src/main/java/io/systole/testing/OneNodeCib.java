package io.systole.testing;

import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.util.Locale;

/** A CIB with the node n1 and the resource db, without fencing. */
public final class OneNodeCib {

  private OneNodeCib() {}

  /**
   * Makes one.
   *
   * @param option a cluster option as {@code <nvpair>}, or empty
   * @param attribute a transient attribute as {@code <nvpair>}, or empty
   * @param history the attributes {@code operation} and {@code rc-code} of db's last operation
   */
  public static Element of(String option, String attribute, String history) throws XmlException {
    return Xml.parse(
        String.format(
            Locale.ROOT,
            """
            <cib validate-with="pacemaker-3.9" have-quorum="1" dc-uuid="1"><configuration>
              <crm_config><cluster_property_set id="o">
                <nvpair id="o1" name="stonith-enabled" value="false"/>%s
              </cluster_property_set></crm_config>
              <nodes><node id="1" uname="n1"/></nodes>
              <resources><primitive id="db" class="ocf" provider="t" type="D"/></resources>
              <constraints/></configuration>
              <status><node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member"
                  expected="member">
                <transient_attributes id="1"><instance_attributes id="s">%s</instance_attributes>
                </transient_attributes>
                <lrm id="1"><lrm_resources><lrm_resource id="db" class="ocf" provider="t" type="D">
                  <lrm_rsc_op id="db_last_0" call-id="2" op-status="0" interval="0" %s
                    op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"
                    transition-key="1:1:0:00000000-0000-0000-0000-000000000000"/>
                </lrm_resource></lrm_resources></lrm>
              </node_state></status></cib>
            """,
            option,
            attribute,
            history));
  }
}
