package io.systole.admin;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.Table;
import com.google.common.collect.TreeBasedTable;
import io.systole.protocol.executor.LrmHistory;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Builds the CIB of three nodes on which operations have run for 200 of at most 600 seconds. */
public final class BusyCib {
  public static final long NOW = 1_000_200;

  private final Map<String, String> options = new TreeMap<>(Map.of("stonith-enabled", "false"));
  private final StringBuilder resources = new StringBuilder();
  private final StringBuilder constraints = new StringBuilder();
  private final StringBuilder ledger = new StringBuilder();
  private final Table<String, String, String> histories = TreeBasedTable.create();
  private String lost = "";
  private int actions;

  /** Adds a stopped primitive that prefers a node and can migrate. */
  public BusyCib resource(String id, String node) {
    resources.append(
        lenientFormat(
            "<primitive id='%s' class='ocf' provider='test' type='slow'><meta_attributes id='%s-m'><nvpair id='%s-a' name='allow-migrate' value='true'/></meta_attributes></primitive>",
            id, id, id));
    constraints.append(
        lenientFormat("<rsc_location id='%s-l' rsc='%s' node='%s' score='100'/>", id, id, node));
    for (String each : List.of("n1", "n2", "n3")) {
      histories.put(each, id, entry(id + "_last_0", "monitor", 7, 0));
    }
    return this;
  }

  public BusyCib started(String id, String node) {
    histories.put(node, id, entry(id + "_last_0", "start", 0, 0));
    return this;
  }

  public BusyCib order(String first, String then) {
    constraints.append(
        lenientFormat("<rsc_order id='%s-%s' first='%s' then='%s'/>", first, then, first, then));
    return this;
  }

  public BusyCib option(String name, String value) {
    options.put(name, value);
    return this;
  }

  /** Adds a fence device, and lets a node be lost. */
  public BusyCib lost(String node) {
    lost = node;
    resources.append("<primitive id='power' class='stonith' type='fence_power'/>");
    return option("stonith-enabled", "true");
  }

  /** Adds an entry of the ledger. A migration leads from n1 to n2. */
  public BusyCib runs(String id, String operation, String node) {
    ledger.append(
        lenientFormat(
            "<intent id='%s:2:0:dc' resource='%s' agent-class='ocf' agent-provider='test' agent-type='slow' task='%s' node='%s' performer='%s' stage='open' since='1000000' timeout='600000' meta='m' digest='%s'/>",
            ++actions, id, operation, node, node, LrmHistory.digest(Map.of(), false)));
    return this;
  }

  /** Adds a pending entry of the history. */
  public BusyCib pending(String id, String operation, String node) {
    histories
        .row(node)
        .merge(id, entry(id + "_pending_" + operation + "_0", operation, 193, -1), String::concat);
    return this;
  }

  public Element build() throws XmlException {
    return Xml.parse(text());
  }

  public String text() {
    StringBuilder pairs = new StringBuilder();
    options.forEach((name, value) ->
        pairs.append(Element.of("nvpair", "id", name, "name", name, "value", value)));
    return """
    <cib validate-with='pacemaker-3.9' have-quorum='1' dc-uuid='n1' execution-date='%s'>
    <configuration><crm_config><cluster_property_set id='o'>%s</cluster_property_set></crm_config>
    <nodes><node id='n1' uname='n1'/><node id='n2' uname='n2'/><node id='n3' uname='n3'/></nodes>
    <resources>%s</resources><constraints>%s</constraints></configuration><status>%s<ledger>%s
    <intent_meta id='m' migrate_source='n1' migrate_target='n2' notify_type='pre'
      notify_operation='stop'/></ledger></status></cib>
    """
        .formatted(
            NOW, pairs, resources, constraints, state("n1") + state("n2") + state("n3"), ledger);
  }

  private String state(String node) {
    StringBuilder all = new StringBuilder();
    histories
        .row(node)
        .forEach((id, entries) ->
            all.append(
                lenientFormat(
                    "<lrm_resource id='%s' class='ocf' provider='test' type='slow'>%s</lrm_resource>",
                    id, entries)));
    return lenientFormat(
        "<node_state id='%s' uname='%s' %s join='member' expected='member'><lrm><lrm_resources default-action-limit='2'>%s</lrm_resources></lrm></node_state>",
        node,
        node,
        node.equals(lost) ? "in_ccm='false' crmd='offline'" : "in_ccm='true' crmd='online'",
        all);
  }

  private String entry(String id, String operation, int rc, int status) {
    return lenientFormat(
        "<lrm_rsc_op id='%s' operation='%s' interval='0' transition-key='%s:1:%s:dc' call-id='%s' rc-code='%s' op-status='%s' last-rc-change='1000195' op-digest='%s'/>",
        id,
        operation,
        ++actions,
        operation.equals("monitor") ? 7 : 0,
        status < 0 ? -1 : 1,
        rc,
        status,
        LrmHistory.digest(Map.of(), false));
  }
}
