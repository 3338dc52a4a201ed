package io.systole.testing.cibs;

import com.google.common.collect.ImmutableMap;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Puts one marked password wherever a CIB can have a secret, and into rules that read it. */
public final class MarkedSecrets {

  public static final String MARK = "Sesame42";

  /** The password under names that are secret, and inside values whose names are not. */
  private static final ImmutableMap<String, String> FORMS =
      ImmutableMap.of(
          "db_passwd", MARK,
          "erlang_cookie", MARK,
          "hexadecimal_kg", MARK,
          "mount", "rw,password=" + MARK,
          "url", "postgres://app:" + MARK + "@host/db?x=1&token=" + MARK,
          "dsn", "host=h password='a " + MARK + "'",
          "command", "tool --password " + MARK);

  private static final String SAMPLE =
      """
      <cib validate-with='pacemaker-3.9' admin_epoch='0' epoch='1' num_updates='0' have-quorum='1'
          dc-uuid='1'>
        <configuration>
          <crm_config/>
          <nodes><node id='1' uname='n1'/><node id='2' uname='n2'/></nodes>
          <resources>
            <primitive id='power' class='stonith' type='fence_ipmilan'/>
            <primitive id='web' class='ocf' provider='heartbeat' type='Dummy'>
              <operations><op id='web-monitor' name='monitor' interval='10s'/></operations>
            </primitive>
            <group id='pair'><primitive id='db'
              class='ocf' provider='heartbeat' type='Dummy'/></group>
            <clone id='all'>
              <meta_attributes id='m'><nvpair id='p'
                name='promotable' value='true'/></meta_attributes>
              <primitive id='one' class='ocf' provider='heartbeat' type='Dummy'/>
            </clone>
            <bundle id='box'><docker image='i' options='--env DB_PASSWORD=MARK'/></bundle>
          </resources>
          <constraints>
            <rsc_colocation id='with' rsc='pair' with-rsc='web' score='INFINITY'
              node-attribute='db_passwd'/>
            <rsc_ticket id='site' rsc='pair' ticket='east'/>
          </constraints>
          <fencing-topology>
            <fencing-level id='level' index='1' devices='power' target-attribute='db_passwd'
              target-value='MARK'/>
          </fencing-topology>
          <rsc_defaults/><op_defaults/>
          <tags><tag id='both'><obj_ref id='web'/></tag></tags>
          <acls>
            <acl_role id='reader'><acl_permission id='r' kind='read' xpath='/cib'/></acl_role>
          </acls>
        </configuration>
        <status>
          <node_state id='1' uname='n1' in_ccm='true' crmd='online' join='member' expected='member'>
            <transient_attributes id='1'/>
            <lrm id='1'><lrm_resources>
              <lrm_resource id='web' class='ocf' provider='heartbeat' type='Dummy'>
                <lrm_rsc_op id='web_last_0' operation='start' operation_key='web_start_0'
                  call-id='2' rc-code='0' op-status='0' interval='0' op-digest='0'
                  transition-key='1:1:0:x'/>
              </lrm_resource>
              <lrm_resource id='db' class='ocf' provider='heartbeat' type='Dummy'>
                <lrm_rsc_op id='db_last_failure_0' operation='start' operation_key='db_start_0'
                  call-id='3' rc-code='1' op-status='0' interval='0' transition-key='2:1:0:x'/>
              </lrm_resource>
            </lrm_resources></lrm>
          </node_state>
          <node_state id='2' uname='n2' in_ccm='true' crmd='online' join='member'
            expected='member'/>
          <tickets><ticket_state id='east' granted='true' site_token='MARK'/></tickets>
        </status>
      </cib>
      """;

  private MarkedSecrets() {}

  /** A small cluster with each kind of element. Its resource {@code web} runs on {@code n1}. */
  public static Element sample() throws XmlException {
    return in(Xml.parse(SAMPLE.replace("MARK", MARK)));
  }

  /** The text before the mark, if an output has the mark in any letter case. */
  public static Optional<String> leak(String output) {
    int at = output.toLowerCase(Locale.ROOT).indexOf(MARK.toLowerCase(Locale.ROOT));
    return at < 0 ? Optional.empty() : Optional.of(output.substring(Math.max(0, at - 150), at));
  }

  public static Element in(Element cib) {
    Optional<String> resource =
        cib.at("configuration", "resources").stream()
            .flatMap(all -> all.children("primitive").stream())
            .map(Element::id)
            .reduce((_, last) -> last);
    return Laws.rewritten(cib, one -> marked(one, resource));
  }

  private static Element marked(Element one, Optional<String> resource) {
    String id = "law-" + one.name() + one.id();
    return switch (one.name()) {
      case "primitive", "template" ->
          one.plus(set("instance_attributes", id))
              .plus(set("meta_attributes", id + "-meta"))
              .plus(
                  Element.of("instance_attributes", "id", id + "-ruled")
                      .plus(rule(id + "-rule", "score", "0", literal(id + "-literal", "eq")))
                      .plus(pair(id + "-ruled", "other_token", MARK)));
      case "node", "op", "transient_attributes" -> one.plus(set("instance_attributes", id));
      case "rsc_defaults", "op_defaults" -> one.plus(set("meta_attributes", id));
      case "crm_config" -> one.plus(set("cluster_property_set", id));
      case "lrm_rsc_op" ->
          one.with(
              "exit-reason", "the login with password=" + MARK + " or " + MARK + " has failed");
      case "constraints" -> resource.map(name -> withRules(one, name)).orElse(one);
      case "configuration" ->
          one.withoutChildren(part -> part.is("alerts"))
              .plus(
                  Element.of("alerts")
                      .plus(
                          Element.of("alert", "id", "mail", "path", "/bin/true")
                              .plus(set("instance_attributes", id))
                              .plus(
                                  Element.of(
                                      "recipient",
                                      "id",
                                      id + "-to",
                                      "value",
                                      "https://ann:" + MARK + "@host/"))));
      default -> one;
    };
  }

  /** Each rule has a constraint of its own, and reads the password in another way. */
  private static Element withRules(Element constraints, String resource) {
    List<Element> rules = new ArrayList<>();
    for (String name : FORMS.keySet()) {
      for (String source : List.of("param", "meta")) {
        String id = "law-" + source + "-" + name;
        Element expression =
            Element.of("expression", "id", id + "-e", "attribute", "#uname", "operation", "ne")
                .with("value", name)
                .with("value-source", source);
        rules.add(rule(id, "score", "1", expression));
      }
      String id = "law-node-" + name;
      Element defined =
          Element.of("expression", "id", id + "-e", "attribute", name, "operation", "defined");
      rules.add(rule(id, "score-attribute", name, defined));
    }
    rules.add(rule("law-equal", "score", "1", literal("law-equal-e", "eq")));
    rules.add(rule("law-ban", "score", "-INFINITY", literal("law-ban-e", "ne")));
    rules.add(
        rule("law-number", "score", "1", literal("law-number-e", "gt").with("type", "integer")));
    Element all = constraints;
    for (Element rule : rules) {
      all =
          all.plus(Element.of("rsc_location", "id", rule.id() + "-at", "rsc", resource).plus(rule));
    }
    return all;
  }

  private static Element rule(String id, String kind, String score, Element expression) {
    return Element.of("rule", "id", id, kind, score).plus(expression);
  }

  private static Element literal(String id, String operation) {
    return Element.of("expression", "id", id, "attribute", "db_passwd", "operation", operation)
        .with("value", MARK);
  }

  private static Element set(String kind, String id) {
    return Element.of(kind, "id", id)
        .withChildren(
            FORMS.entrySet().stream()
                .map(form -> pair(id, form.getKey(), form.getValue()))
                .toList());
  }

  private static Element pair(String set, String name, String value) {
    return Element.of("nvpair", "id", set + name, "name", name, "value", value);
  }
}
