package io.systole.scheduler.state;

import io.systole.cib.rules.RuleInput;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Caches the histories that were read from a CIB, node by node. A changed CIB shares most elements
 * with the previous CIB, and their histories are reused. Not thread-safe.
 */
public final class HistoryCache {

  private static final Element NONE = Element.of("lrm_resources");

  /** How many ids of removed resources may pile up, roughly, before the whole cache is cleared. */
  private static final int SPARE_NUMBERS = 10_000;

  private Map<String, NodeHistories> before = new LinkedHashMap<>();
  private Map<String, NodeHistories> present = new LinkedHashMap<>();
  private final Map<Subject, Integer> numbers = new LinkedHashMap<>();

  private record Subject(String name, RuleInput.Agent agent) {}

  /** Begins to read another CIB. Only the histories of the previous CIB stay cached. */
  void begin() {
    before = present;
    present = new LinkedHashMap<>();
    int most = before.values().stream().mapToInt(NodeHistories::size).max().orElse(0);
    if (numbers.size() > 2 * most + SPARE_NUMBERS) {
      numbers.clear();
      before.clear();
    }
  }

  NodeHistories of(Element state) {
    Element resources = state.at("lrm", "lrm_resources").orElse(NONE);
    NodeHistories known = present.getOrDefault(state.id(), before.remove(state.id()));
    NodeHistories read =
        known != null && known.isFrom(resources)
            ? known
            : new NodeHistories(resources, this::number);
    present.put(state.id(), read);
    return read;
  }

  private int number(Element absence) {
    return numbers.computeIfAbsent(
        new Subject(absence.id(), RuleInput.Agent.of(absence)), _ -> numbers.size());
  }
}
