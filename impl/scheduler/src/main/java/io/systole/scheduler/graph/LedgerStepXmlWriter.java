package io.systole.scheduler.graph;

import io.systole.cib.graph.LedgerXmlNames;
import io.systole.cib.history.Duty;
import io.systole.cib.history.DutySection;
import io.systole.cib.history.LedgerEntry;
import io.systole.kernel.NodeName;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.ordering.LedgerStep;
import io.systole.xml.Element;
import java.util.List;
import java.util.stream.Stream;

/** Writes a {@code LedgerStep} as graph XML, with the names in {@link LedgerXmlNames}. */
final class LedgerStepXmlWriter {

  private LedgerStepXmlWriter() {}

  static Element write(Action action, LedgerStep step) {
    return switch (step) {
      case LedgerStep.Begun(LedgerEntry entry) ->
          event(action, entry.call().node()).with(LedgerXmlNames.INTENT, entry.key().toString());
      case LedgerStep.Replan(NodeName node) -> event(action, node);
      case LedgerStep.Release(List<LedgerEntry> entries, List<Action> orderings) ->
          element("pseudo_event", action)
              .withChildren(
                  Stream.concat(
                          entries.stream().map(one -> entry(LedgerXmlNames.INTENT, one.key())),
                          orderings.stream()
                              .map(one -> entry(LedgerXmlNames.ACTION, GraphBuilder.number(one))))
                      .toList());
      case LedgerStep.OfDuties(List<Duty> duties) ->
          element("pseudo_event", action).withChildren(DutySection.elements(duties));
      case LedgerStep.Point() -> element("pseudo_event", action);
    };
  }

  private static Element event(Action action, NodeName node) {
    return element("crm_event", action).with("on_node", node.value());
  }

  private static Element element(String tag, Action action) {
    return Element.builder(tag)
        .attribute("id", GraphBuilder.number(action))
        .attribute("operation", action.operation())
        .attribute("operation_key", action.key())
        .build();
  }

  private static Element entry(String kind, Object name) {
    return Element.of(LedgerXmlNames.ENTRY, kind, name.toString());
  }
}
