package io.systole.daemons.access;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import io.systole.cib.NodeState;
import io.systole.cib.options.NvPair;
import io.systole.daemons.access.RequestPermission.Senders;
import io.systole.xml.Element;

/**
 * The table of permitted senders for the requests of all roles. A request that changes the CIB only
 * indirectly still needs the right to write the affected element. For example, a fencing needs the
 * right to write the target's status. A test compares this table with docs/reference/requests.md.
 */
public final class RequestPermissions {

  private static final RequestPermission DAEMONS = RequestPermission.of(Senders.DAEMONS);
  private static final RequestPermission ADMITTED = RequestPermission.of(Senders.ADMITTED);
  private static final RequestPermission LISTS = RequestPermission.of(Senders.LISTS);
  private static final RequestPermission UNRESTRICTED = RequestPermission.of(Senders.UNRESTRICTED);
  private static final RequestPermission STATUS_READERS =
      RequestPermission.one(Senders.READERS, _ -> Element.of("status"));

  private static final ImmutableList<String> KEY_REQUESTS =
      ImmutableList.of("get", "changes", "put", "delete", "grant", "renew", "revoke");
  private static final ImmutableList<String> STORE_REQUESTS =
      ImmutableList.of(
          "store-usage", "accept", "snapshot", "next-piece", "restore-part", "restore");

  private static final ImmutableMap<String, ImmutableMap<String, RequestPermission>> TABLE =
      ImmutableMap.of(
          "cib",
          ImmutableMap.<String, RequestPermission>builder()
              .put("query", LISTS)
              .put("change", LISTS)
              .put("change-outcome", LISTS)
              .put("subscribe", LISTS)
              .put("history", LISTS)
              .put("state", LISTS)
              .put("aside", UNRESTRICTED)
              .put("dismiss-aside", UNRESTRICTED)
              .put("synchronise", DAEMONS)
              .put("permission", DAEMONS)
              .buildOrThrow(),
          "attributes",
          ImmutableMap.of(
              "update", RequestPermission.one(Senders.WRITERS, RequestPermissions::attribute),
              "purge", RequestPermission.one(Senders.WRITERS, RequestPermissions::attributesOfNode),
              "attributes", RequestPermission.one(Senders.FILTERED, RequestPermissions::attribute),
              "subscribe", UNRESTRICTED),
          "fencer",
          ImmutableMap.<String, RequestPermission>builder()
              .put("devices", DAEMONS)
              .put("watchdog-lease", DAEMONS)
              .put(
                  "register-devices",
                  new RequestPermission(Senders.WRITERS, RequestPermissions::devices))
              .put(
                  "deregister-devices",
                  new RequestPermission(Senders.WRITERS, RequestPermissions::devices))
              .put("test-device", RequestPermission.one(Senders.WRITERS, b -> device(b, "device")))
              .put("fence", RequestPermission.one(Senders.WRITERS, RequestPermissions::target))
              .put(
                  "clear-fence-history",
                  RequestPermission.one(Senders.WRITERS, RequestPermissions::target))
              .put(
                  "fence-history",
                  RequestPermission.one(Senders.FILTERED, RequestPermissions::target))
              .put(
                  "valid-fencings",
                  RequestPermission.one(Senders.FILTERED, RequestPermissions::target))
              .put(
                  "fence-devices",
                  RequestPermission.one(Senders.FILTERED, RequestPermissions::known))
              .put("subscribe", STATUS_READERS)
              .buildOrThrow(),
          "controller",
          ImmutableMap.of(
              "controller-state",
              STATUS_READERS,
              "subscribe",
              STATUS_READERS,
              "alert-results",
              STATUS_READERS,
              "alert-test",
              RequestPermission.one(Senders.WRITERS, RequestPermissions::alert),
              "ask-nodes",
              RequestPermission.one(Senders.READERS, _ -> Element.of("cib")),
              "ask-agents",
              UNRESTRICTED,
              "leave",
              DAEMONS),
          "supervisor",
          ImmutableMap.of(
              "supervisor-state",
              ADMITTED,
              "stop",
              RequestPermission.one(Senders.WRITERS, RequestPermissions::nodeState)),
          "scheduler",
          ImmutableMap.of("schedule", ADMITTED, "command", DAEMONS),
          "coordination",
          ImmutableMap.<String, RequestPermission>builder()
              .putAll(Maps.toMap(KEY_REQUESTS, _ -> UNRESTRICTED))
              .putAll(Maps.toMap(STORE_REQUESTS, _ -> UNRESTRICTED))
              .put("store-status", STATUS_READERS)
              .buildOrThrow(),
          "executor",
          daemons(
              "execute",
              "cancel",
              "forget-failure",
              "validate",
              "set-watches",
              "agent-trace",
              "watches",
              "history",
              "subscribe",
              "executor-state",
              "pause-timeout",
              "finish"),
          "messaging",
          daemons("join", "leave", "multicast", "alive", "messaging-state"));

  private RequestPermissions() {}

  private static ImmutableMap<String, RequestPermission> daemons(String... requests) {
    ImmutableMap.Builder<String, RequestPermission> rules = ImmutableMap.builder();
    for (String request : requests) {
      rules.put(request, DAEMONS);
    }
    return rules.buildOrThrow();
  }

  /** Whether a role accepts requests only from daemons. False for an unknown role. */
  public static boolean isForDaemons(String role) {
    ImmutableMap<String, RequestPermission> rules = TABLE.getOrDefault(role, ImmutableMap.of());
    return !rules.isEmpty()
        && rules.values().stream().allMatch(rule -> rule.senders() == Senders.DAEMONS);
  }

  static RequestPermission of(String role, Element body) {
    if (body.is("ping")) {
      return ADMITTED;
    }
    // Only daemons may send an epoch, because a forged greater one would lock out the real DC.
    return body.has("epoch")
        ? DAEMONS
        : TABLE.getOrDefault(role, ImmutableMap.of()).getOrDefault(body.name(), DAEMONS);
  }

  private static Element target(Element body) {
    return body.has("target")
        ? Element.of("status").plus(state(body.attribute("target", "")))
        : Element.of("status");
  }

  private static Element alert(Element body) {
    Element alert = Element.of("alert", "id", body.attribute("alert", ""));
    return Element.of("configuration").plus(Element.of("alerts").plus(alert));
  }

  private static Element nodeState(Element body) {
    return Element.of("status").plus(state(body.attribute("node", "")));
  }

  private static Element state(String node) {
    return Element.of(NodeState.TAG, "uname", node);
  }

  private static Element attributesOfNode(Element body) {
    return Element.of("status")
        .plus(state(body.attribute("node", "")).plus(Element.of(NodeState.TRANSIENT)));
  }

  private static Element attribute(Element body) {
    Element pair = Element.of(NvPair.TAG, "name", body.attribute("name", ""));
    Element sets =
        Element.of(NodeState.TRANSIENT).plus(Element.of("instance_attributes").plus(pair));
    return Element.of("status").plus(state(body.attribute("node", "")).plus(sets));
  }

  private static ImmutableList<Element> devices(Element body) {
    return body.children().stream()
        .map(child -> child.is("level") ? level(child) : device(child, "id"))
        .collect(ImmutableList.toImmutableList());
  }

  /** Maps a fence device or level to the CIB element whose read permission applies to it. */
  private static Element known(Element entry) {
    return entry.is("fence-device")
        ? device(entry, "id")
        : Element.of("configuration").plus(Element.of("fencing-topology"));
  }

  private static Element device(Element element, String attribute) {
    Element primitive =
        Element.of("primitive", "id", element.attribute(attribute, ""), "class", "stonith");
    return Element.of("configuration").plus(Element.of("resources").plus(primitive));
  }

  private static Element level(Element element) {
    Element level = Element.of("fencing-level", "target", element.attribute("target", ""));
    return Element.of("configuration").plus(Element.of("fencing-topology").plus(level));
  }
}
