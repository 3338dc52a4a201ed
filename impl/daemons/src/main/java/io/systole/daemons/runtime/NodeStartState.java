package io.systole.daemons.runtime;

import com.google.common.base.Ascii;
import io.systole.cib.options.NvPair;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import java.util.logging.Logger;

/**
 * Implements {@code PCMK_node_start_state}, which sets the permanent attribute {@code standby} when
 * a node joins (Pacemaker Explained, "Host-Local Configuration").
 */
public final class NodeStartState {
  private static final String STANDBY = "standby";
  private static final String SET = "instance_attributes";

  private NodeStartState() {}

  /** Maps {@code PCMK_node_start_state} to a value of {@code standby}. Logs an unknown state. */
  public static Optional<String> standby(String node, String state, Logger log) {
    return switch (Ascii.toLowerCase(state)) {
      case STANDBY -> Optional.of("on");
      case "online" -> Optional.of("off");
      case "", "default" -> Optional.empty();
      default -> {
        log.warning(
            node
                + " has a PCMK_node_start_state other than standby, online or default;"
                + " it is ignored");
        yield Optional.empty();
      }
    };
  }

  /** Builds the CIB request that sets {@code standby} in the given {@code <node>} element. */
  public static Element change(Element listed, String value) {
    List<Element> changed =
        listed.children(SET).stream()
            .flatMap(set ->
                NvPair.in(set).stream()
                    .filter(pair -> pair.name().equals(STANDBY))
                    .map(pair -> pair.element())
                    .map(pair -> Element.of(SET, "id", set.id()).plus(pair.with("value", value))))
            .toList();
    String set = "nodes-" + listed.id();
    Element added = NvPair.of(set + "-" + STANDBY, STANDBY, value);
    Element entry =
        listed.withChildren(
            changed.isEmpty() ? List.of(Element.of(SET, "id", set).plus(added)) : changed);
    return Element.of("change")
        .plus(Element.of("modify", "section", "nodes", "create", "true").plus(entry));
  }
}
