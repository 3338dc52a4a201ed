package io.systole.testing.cibs;

import static com.google.common.base.Strings.lenientFormat;

/**
 * Writes resources for a {@link CibBuilder}. Primitives have the agent {@code ocf:test:plain} and
 * no parameters. Further attributes are given as {@code name=value}.
 */
public final class Resources {

  private Resources() {}

  public static String primitive(String id, String... meta) {
    return withAgent(id, "class='ocf' provider='test' type='plain'", meta);
  }

  /** A primitive with a monitor every 10 seconds. */
  public static String watched(String id, String... meta) {
    return monitored(primitive(id, meta), "interval=10s");
  }

  /** The connection to the remote node of that name. */
  public static String connection(String id) {
    return withAgent(id, "class='ocf' provider='pacemaker' type='remote'");
  }

  public static String group(String id, String... members) {
    return lenientFormat("<group id='%s'>%s%s</group>", id, meta(id), String.join("", members));
  }

  public static String cloned(String id, String content, String... meta) {
    return lenientFormat("<clone id='%s'>%s%s</clone>", id, meta(id, meta), content);
  }

  /** A bundle, with the attributes of its container engine. */
  public static String bundle(String id, String content, String... engine) {
    return lenientFormat(
        "<bundle id='%s'>%s<podman image='i'%s/><network control-port='9'/>%s</bundle>",
        id, meta(id), Pairs.attributes(engine), content);
  }

  /** Adds utilization to a primitive. */
  public static String needing(String primitive, String... amounts) {
    return primitive.replace(
        "</primitive>",
        Pairs.set("utilization", "u" + primitive.hashCode(), amounts) + "</primitive>");
  }

  /** Adds a monitor with these attributes to a primitive. */
  public static String monitored(String primitive, String... attributes) {
    String open =
        primitive.contains("</operations>")
            ? primitive
            : primitive.replace("</primitive>", "<operations></operations></primitive>");
    return open.replace(
        "</operations>", "<op name='monitor'" + Pairs.attributes(attributes) + "/></operations>");
  }

  static String fenceDevice(String id) {
    return withAgent(id, "class='stonith' type='fence_t'");
  }

  /** The opening tag of a resource's meta-attributes. */
  static String metaTag(String id) {
    return "<meta_attributes id='" + id + "-meta'>";
  }

  private static String withAgent(String id, String agent, String... meta) {
    return lenientFormat("<primitive id='%s' %s>%s</primitive>", id, agent, meta(id, meta));
  }

  private static String meta(String id, String... pairs) {
    return metaTag(id) + Pairs.elements(id, pairs) + "</meta_attributes>";
  }
}
