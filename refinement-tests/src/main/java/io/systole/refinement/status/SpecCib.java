package io.systole.refinement.status;

import static com.google.common.collect.ImmutableList.toImmutableList;

import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.Duty;
import io.systole.cib.history.LedgerEntry;
import io.systole.conformance.binding.NodeNumbering;
import io.systole.kernel.NodeName;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A CIB as {@code StatusCib.tla} has it. */
public record SpecCib(
    Map<String, String> root,
    Map<String, Map<String, String>> options,
    Map<String, Listed> nodes,
    Map<String, Configured> resources,
    List<Map<String, String>> locations,
    String ban,
    List<Map<String, String>> levels,
    Map<String, State> states,
    List<LedgerEntry> ledger,
    List<Duty> duties,
    boolean granted) {

  static final NodeNumbering NAMES =
      new NodeNumbering(
          Stream.of("n1", "n2", "n3", "r").map(NodeName::new).collect(toImmutableList()));
  static final NodeName SELF = NAMES.nodes().getFirst();
  static final NodeName REMOTE = NAMES.nodes().getLast();

  /** An entry of the nodes section. */
  public record Listed(NodeName node, String kind, Map<String, String> values) {}

  /** A primitive. Its id determines its agent. */
  public record Configured(Map<String, String> meta, Map<String, String> parameters) {}

  /** The state of a node. */
  public record State(
      NodeName node,
      Map<String, String> facts,
      Map<String, Resource> history,
      Map<String, String> places,
      Map<String, String> values) {}

  /** The history of a resource, by the ends of its entries' ids. */
  public record Resource(Map<String, Entry> entries, String lock, int notified) {}

  /** An entry of a history. */
  public record Entry(
      String op, int every, int rc, int status, int call, int key, int expects, int at) {}

  static TransitionKey key(int action, int expects) {
    return new TransitionKey(action, 1, expects, "dc");
  }
}
