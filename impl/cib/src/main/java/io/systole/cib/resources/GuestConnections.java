package io.systole.cib.resources;

import com.google.common.collect.ImmutableList;
import io.systole.cib.options.NvPair;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Builds the implicit connection resources of guest nodes. Each connection is derived from the
 * options of the resource that runs the guest (Pacemaker Explained, "Guest nodes").
 */
public final class GuestConnections {

  private static final String START_TIMEOUT = "60s";

  private GuestConnections() {}

  /** Builds a connection for each primitive that runs a guest. Clones and bundles are skipped. */
  public static ImmutableList<Element> of(Element resources) {
    ImmutableList.Builder<Element> found = ImmutableList.builder();
    for (Element child : resources.children()) {
      if (child.is("primitive")) {
        add(child, found);
      } else if (child.is("group")) {
        child.children("primitive").forEach(member -> add(member, found));
      }
    }
    return found.build();
  }

  private static void add(Element machine, ImmutableList.Builder<Element> found) {
    Map<String, String> options = new LinkedHashMap<>();
    for (Element meta : machine.children("meta_attributes")) {
      NvPair.in(meta).forEach(pair -> options.put(pair.name(), pair.value()));
    }
    String name = options.getOrDefault("remote-node", "");
    if (!name.isEmpty()) {
      found.add(connection(name, machine.id(), options));
    }
  }

  private static Element connection(String name, String machine, Map<String, String> options) {
    Map<String, String> meta = new LinkedHashMap<>();
    meta.put("internal_rsc", "true");
    meta.put("container", machine);
    copy(options, "remote-allow-migrate", meta, "allow-migrate");
    copy(options, "is-managed", meta, "is-managed");
    Map<String, String> parameters = new LinkedHashMap<>();
    copy(options, "remote-addr", parameters, "addr");
    copy(options, "remote-port", parameters, "port");
    String timeout = options.getOrDefault("remote-connect-timeout", START_TIMEOUT);
    return ImplicitResources.connection(name, timeout, meta, parameters);
  }

  private static void copy(
      Map<String, String> from, String name, Map<String, String> into, String as) {
    String value = from.get(name);
    if (value != null) {
      into.put(as, value);
    }
  }
}
