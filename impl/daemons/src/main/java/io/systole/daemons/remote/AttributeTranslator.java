package io.systole.daemons.remote;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import io.systole.cib.FailCountKey;
import io.systole.cib.UtilizationAttributes;
import io.systole.cib.resources.PosixRegex;
import io.systole.cib.values.Values;
import io.systole.ipc.IpcException;
import io.systole.remote.TunnelMessage;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Emulates Pacemaker's attribute manager for a tool on the remote node {@code node}. */
record AttributeTranslator(String node) implements PacemakerDaemonEmulator {
  private static final String ROLE = "attributes";
  private static final String HOST = "attr_host";
  private static final String NAME = "attr_name";

  @Override
  public void requested(TunnelSession session, TunnelMessage request, Element body)
      throws IpcException {
    String task = body.attribute("task", "");
    switch (task) {
      case "query" -> session.answer(request, query(session, body));
      case "update", "update-both", "update-delay" -> {
        for (Element one :
            body.children("op").isEmpty() ? ImmutableList.of(body) : body.children("op")) {
          update(session, one);
        }
        session.acknowledge(request);
      }
      case "clear-failure" -> {
        clearFailures(session, body);
        session.acknowledge(request);
      }
      // Nothing to refresh: the DC keeps the CIB equal to the attributes at all times.
      case "refresh" -> session.acknowledge(request);
      default -> throw PacemakerDaemonEmulator.unsupported(task);
    }
  }

  private Element query(TunnelSession session, Element body) throws IpcException {
    String name = body.attribute(NAME, "");
    List<Element> found =
        known(session, namedHost(body), one -> UtilizationAttributes.nameInSet(one).equals(name))
            .stream()
            .map(known ->
                Element.of(
                    "node",
                    HOST,
                    known.attribute("node", ""),
                    "attr_value",
                    known.attribute("value", "")))
            .toList();
    return Element.builder("attrd-reply")
        .attribute("t", "attrd")
        .attribute("subt", "query")
        .attribute(NAME, body.attribute(NAME).filter(_ -> !found.isEmpty()))
        .children(found)
        .build();
  }

  private void update(TunnelSession session, Element body) throws IpcException {
    String named = namedHost(body).orElse(node);
    String host = named.equals(node) ? node : ClusterSeenByRemoteNode.read(session).spelling(named);
    boolean keepsValue = body.attribute("task", "").equals("update-delay");
    if (body.has(NAME) && !keepsValue) {
      send(session, body, Element.of("update", "node", host, "name", storedName(body)));
      if (body.has("attr_value")) {
        return;
      }
    }
    for (Element known : known(session, Optional.of(host), names(body))) {
      Element update = Element.of("update", "node", host, "name", known.attribute("name", ""));
      send(
          session,
          keepsValue ? body.with("attr_value", known.attribute("value", "")) : body,
          update);
    }
  }

  private static String storedName(Element body) {
    String name = body.attribute(NAME, "");
    return body.attribute("attr_set_type", "").equals("utilization")
        ? UtilizationAttributes.attribute(name)
        : name;
  }

  /**
   * Selects the attributes that a request names. Utilization attributes are stored with a prefix,
   * and also match without it.
   */
  private static Predicate<String> names(Element body) throws IpcException {
    if (body.has(NAME)) {
      return name ->
          name.equals(storedName(body))
              || UtilizationAttributes.nameInSet(name).equals(storedName(body));
    }
    String text =
        body.attribute("attr_regex")
            .orElseThrow(() -> PacemakerDaemonEmulator.unsupported("update"));
    PosixRegex pattern =
        PosixRegex.compile(text)
            .orElseThrow(() ->
                PacemakerDaemonEmulator.refused(
                    "the pattern '" + text + "' can't be read",
                    "give an extended regular expression"));
    return name -> pattern.find(UtilizationAttributes.nameInSet(name)).isPresent();
  }

  private static void send(TunnelSession session, Element body, Element target)
      throws IpcException {
    Element.Builder update = target.toBuilder().attribute("value", body.attribute("attr_value"));
    if (Values.isTrue(body.attribute("attr_is_private", ""))) {
      update.attribute("private", "true");
    }
    Values.millis(body.attribute("attr_dampening", ""))
        .ifPresent(delay -> update.attribute("delay", delay));
    if (body.has("attr_sync_point")) {
      Element _ = session.ask(ROLE, update.build());
    } else {
      session.queue(ROLE, update.build(), Element.of("attributes"));
    }
  }

  /** Clears failures. An omitted node, resource or operation matches all. */
  private void clearFailures(TunnelSession session, Element body) throws IpcException {
    long interval = Values.millis(body.attribute("attr_clear_interval", "")).orElse(0);
    Optional<String> operation =
        body.attribute("attr_clear_operation")
            .map(name -> FailCountKey.of("", name, interval).operation());
    Predicate<FailCountKey> meant =
        key ->
            body.attribute("attr_resource").map(key.resource()::equals).orElse(true)
                && operation.map(key.operation()::equals).orElse(true);
    Predicate<String> names =
        name ->
            FailCountKey.ofCount(name)
                .or(() -> FailCountKey.ofTime(name))
                .filter(meant)
                .isPresent();
    for (Element known : known(session, namedHost(body), names)) {
      Element _ =
          session.ask(
              ROLE,
              Element.of(
                  "update",
                  "node",
                  known.attribute("node", ""),
                  "name",
                  known.attribute("name", "")));
    }
  }

  /** The attributes that have a value, on one node or on all. */
  private static List<Element> known(
      TunnelSession session, Optional<String> host, Predicate<String> names) throws IpcException {
    return session.ask(ROLE, Element.of("attributes")).children().stream()
        .filter(known -> names.test(known.attribute("name", "")))
        .filter(known ->
            host.map(one -> Ascii.equalsIgnoreCase(one, known.attribute("node", ""))).orElse(true))
        .toList();
  }

  private Optional<String> namedHost(Element body) {
    return body.attribute(HOST).map(host -> host.equals("localhost") ? node : host);
  }
}
