package io.systole.testing;

import static java.util.Objects.requireNonNullElse;

import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Builds the CIB of the online nodes n1 and n2 from a short notation. */
public final class ShortCib {
  private static final String AGENT = " class='ocf' provider='test' type='Dummy'";

  private ShortCib() {}

  /**
   * Builds one without fencing.
   *
   * @param resources XML in which {@code [ID ...]} is a primitive and <code>{NAME=VALUE}</code> a
   *     meta-attribute
   * @param history words such as {@code web@n1}, {@code db@n2:promote} or {@code web@n1:stop=1}
   * @param changes as for {@link SampleCluster#changed}, with the places {@code option} and {@code
   *     n1}
   */
  public static Element of(String resources, String history, String changes) throws XmlException {
    String expanded =
        Pattern.compile("\\{([\\w-]+)=(\\w+)}")
            .matcher(resources)
            .replaceAll(pair ->
                "<meta_attributes id='m"
                    + pair.start()
                    + "'><nvpair id='p"
                    + pair.start()
                    + "' name='$1' value='$2'/></meta_attributes>")
            .replaceAll("\\[(\\w+)", "<primitive id='$1'" + AGENT + ">")
            .replace("]", "</primitive>");
    return Xml.parse(
        SampleCluster.changed(
            String.format(
                Locale.ROOT,
                """
                <cib validate-with='pacemaker-3.9' admin_epoch='0' epoch='1' num_updates='0'
                  have-quorum='1' dc-uuid='n1'>
                <configuration><crm_config><cluster_property_set id='o'><!--option-->
                <nvpair id='f' name='stonith-enabled' value='false'/></cluster_property_set>
                  </crm_config>
                <nodes><node id='n1' uname='n1'><instance_attributes id='i'><!--n1-->
                  </instance_attributes></node>
                <node id='n2' uname='n2'/></nodes><resources>%s</resources><constraints>
                  <!--constraint--></constraints>
                </configuration><status>%s%s</status></cib>
                """,
                expanded,
                state("n1", history),
                state("n2", history)),
            changes));
  }

  private static String state(String node, String history) {
    String entries =
        Pattern.compile("(\\w+)@" + node + "(?::(\\w+))?(?:=(\\d))?")
            .matcher(history)
            .results()
            .map(one ->
                String.format(
                    Locale.ROOT,
                    """
                    <lrm_resource id='%1$s'%2$s><lrm_rsc_op id='%1$s_last_0' operation='%3$s'
                      call-id='1' rc-code='%4$s' op-status='0'
                      interval='0' transition-key='1:1:0:x'
                        op-digest='f2317cad3d54cec5d7d7aa7d0bf35cf8'/></lrm_resource>
                    """,
                    one.group(1),
                    AGENT,
                    requireNonNullElse(one.group(2), "start"),
                    requireNonNullElse(one.group(3), "0")))
            .collect(Collectors.joining());
    return String.format(
        Locale.ROOT,
        """
        <node_state id='%1$s' uname='%1$s' in_ccm='true' crmd='online' join='member'
          expected='member'>
        <lrm id='%1$s'><lrm_resources>%2$s</lrm_resources></lrm></node_state>
        """,
        node,
        entries);
  }
}
