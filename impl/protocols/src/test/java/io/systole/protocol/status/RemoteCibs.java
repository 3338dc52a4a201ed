package io.systole.protocol.status;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.edit.CibEdit;
import io.systole.kernel.NodeName;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;

/** The CIBs of {@code n1} in a cluster with the remote node {@code r}. */
final class RemoteCibs {
  static final NodeName SELF = new NodeName("n1");
  static final NodeName REMOTE = new NodeName("r");
  static final NodeIds IDS = ids(SELF, "1");

  private RemoteCibs() {}

  /** The state of a controller whose CIB has these elements in its status. */
  static StatusState member(String status) throws XmlException, CibException {
    return member("", status);
  }

  static StatusState member(String nodes, String status) throws XmlException, CibException {
    return configured("<crm_config/><nodes>" + nodes + "</nodes>", status);
  }

  /** The same with these options and nodes. */
  static StatusState configured(String configuration, String status)
      throws XmlException, CibException {
    Cib cib =
        Cib.of(
            Xml.parse(
                "<cib admin_epoch='0' epoch='1' num_updates='0'><configuration>"
                    + configuration
                    + "<resources/><constraints/></configuration><status>"
                    + status
                    + "</status></cib>"));
    return StatusState.INITIAL.holding(cib, 77);
  }

  static NodeIds ids(NodeName self, String id) {
    return new NodeIds(self, ImmutableSortedMap.of(self, id), ImmutableSortedSet.of());
  }

  /** The {@code <node_state>} of the remote node. */
  static String remote(String attributes, String resources) {
    return "<node_state id='r' uname='r' remote_node='true' %s>%s</node_state>"
        .formatted(attributes, resources.isEmpty() ? "" : lrm("r", resources));
  }

  /** The {@code <node_state>} of the DC. */
  static String host(String resources) {
    return "<node_state id='1' uname='n1'>" + lrm("1", resources) + "</node_state>";
  }

  private static String lrm(String id, String resources) {
    return "<lrm id='%s'><lrm_resources>%s</lrm_resources></lrm>".formatted(id, resources);
  }

  /** The history of the connection, whose last operation has ended with this status. */
  static String connection(String operation, int rc) {
    return connection(
        "<lrm_rsc_op id='r_last_0' operation='%s' rc-code='%d' op-status='%d' transition-key='k'"
                .formatted(operation, rc, rc)
            + " transition-magic='%s'/>".formatted(operation));
  }

  static String connection(String entries) {
    return "<lrm_resource id='r' class='ocf' provider='pacemaker' type='remote'>"
        + entries
        + "</lrm_resource>";
  }

  /** The edit that gives the remote node's state these attributes. */
  static CibEdit modified(String attributes) throws XmlException {
    return new CibEdit.Modify("status", Xml.parse(remote(attributes, "")), true);
  }
}
