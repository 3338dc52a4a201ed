package io.systole.refinement.tlc;

import com.google.common.collect.ImmutableSortedMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The label of an edge: an action of the specification with its parameters.
 *
 * @param arguments the parameters' values by name, as texts of TLA+
 */
public record Label(String action, ImmutableSortedMap<String, String> arguments)
    implements Comparable<Label> {

  /** The name of the TLA+ parameter that holds a step's outcome: a refusal, or "Taken". */
  public static final String OUTCOME = "o";

  /** The refusal's name, or "Taken" for an accepted event. Empty if no machine took a step. */
  public String outcome() {
    return argument(OUTCOME);
  }

  /** The value of a parameter without quotation marks; empty if there is no such parameter. */
  public String argument(String name) {
    String value = arguments.get(name);
    return value == null ? "" : value.replace("\"", "");
  }

  @Override
  public int compareTo(Label other) {
    return toString().compareTo(other.toString());
  }

  @Override
  public String toString() {
    return arguments.entrySet().stream()
        .map(Map.Entry::toString)
        .collect(Collectors.joining(", ", action + "(", ")"));
  }
}
