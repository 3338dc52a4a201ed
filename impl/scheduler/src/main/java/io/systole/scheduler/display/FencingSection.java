package io.systole.scheduler.display;

import static io.systole.scheduler.display.FenceEventFormatter.hasFailed;
import static io.systole.scheduler.display.FenceEventFormatter.isPending;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;
import io.systole.cib.values.Values;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Shows the fencing history. Of similar operations only the last is shown, unless all are
 * requested.
 */
final class FencingSection {

  private final FilteredClusterState view;
  private final ImmutableSet<Section> sections;
  private final StatusDisplayInputs source;

  FencingSection(
      FilteredClusterState view, ImmutableSet<Section> sections, StatusDisplayInputs source) {
    this.view = view;
    this.sections = sections;
    this.source = source;
  }

  private boolean isComplete() {
    return sections.containsAll(Section.FENCING);
  }

  private List<Element> operations(boolean complete) {
    List<Element> operations = new ArrayList<>();
    for (Element operation : Lists.reverse(source.fencing().orElseThrow())) {
      boolean known = operations.stream().anyMatch(later -> isLike(operation, later));
      if (complete || !known) {
        operations.add(operation);
      }
    }
    operations.removeIf(o -> !view.nodes().has(o.attribute("target", "")));
    return operations;
  }

  private static boolean isLike(Element operation, Element later) {
    String state = operation.attribute("status", "");
    boolean sameEnd =
        state.equals("ok") || (state.equals("failed") && isSame("executor", operation, later));
    return sameEnd
        && isSame("status", operation, later)
        && isSame("target", operation, later)
        && isSame("action", operation, later);
  }

  private static boolean isSame(String attribute, Element one, Element other) {
    return one.attribute(attribute, "").equals(other.attribute(attribute, ""));
  }

  boolean writeFailed(NestedListWriter out, boolean apart) {
    if (!sections.contains(Section.FENCING_FAILED)) {
      return false;
    }
    ListHiddenIfEmpty list = new ListHiddenIfEmpty(out, "Failed Fencing Actions", apart);
    if (source.fencing().isEmpty()) {
      if (source.live()) {
        list.entry().item("Failed to get fencing history: the fencer does not answer");
      }
      return list.end();
    }
    List<Element> operations = operations(isComplete());
    for (Element operation : operations) {
      if (hasFailed(operation)) {
        list.entry().item(line(operation, operations));
      }
    }
    return list.end();
  }

  /** Writes the fencings that have not failed, as far as the user has requested their sections. */
  boolean writeOthers(NestedListWriter out, boolean apart) {
    boolean succeeded = sections.contains(Section.FENCING_SUCCEEDED);
    boolean pending = sections.contains(Section.FENCING_PENDING);
    if (source.fencing().isEmpty() || !(succeeded || pending)) {
      return false;
    }
    ListHiddenIfEmpty list =
        new ListHiddenIfEmpty(
            out, succeeded ? "Fencing History" : "Pending Fencing Actions", apart);
    List<Element> operations = operations(isComplete());
    for (Element operation : operations) {
      if (succeeded ? !hasFailed(operation) : isPending(operation)) {
        list.entry().item(line(operation, operations));
      }
    }
    return list.end();
  }

  private String line(Element operation, List<Element> all) {
    boolean full = view.has(DisplayOption.FULL);
    boolean ended = !isPending(operation);
    String delegate = ended ? operation.attribute("executor", "") : "";
    String client = operation.attribute("client", "");
    String origin = operation.attribute("client-node", "");
    String state = ended ? (hasFailed(operation) ? "failed" : "successful") : "pending";
    StringBuilder line = new StringBuilder(FenceEventFormatter.action(operation));
    line.append(" of ").append(operation.attribute("target", ""));
    if (!full) {
      line.append(delegate.isEmpty() ? "" : " by " + delegate);
      line.append(" for ").append(client).append('@').append(origin);
      line.append(isComplete() ? "" : " last");
    }
    line.append(' ').append(state);
    String reason = operation.attribute("reason", "");
    line.append(hasFailed(operation) && !reason.isEmpty() ? " (" + reason + ")" : "");
    if (full) {
      line.append(": ").append(delegate.isEmpty() ? "" : "delegate=" + delegate + ", ");
      line.append("client=").append(client).append(", origin=").append(origin);
    }
    if (ended) {
      String moment = moment(operation);
      String name = isComplete() ? "completed" : "last-" + state;
      line.append(full ? ", " + name + "='" + moment + "'" : " at " + moment);
    }
    return line + later(operation, all);
  }

  private static String later(Element failed, List<Element> all) {
    if (!hasFailed(failed)) {
      return "";
    }
    for (Element other : all.subList(0, all.indexOf(failed))) {
      if (other.attribute("status", "").equals("ok")
          && isSame("target", failed, other)
          && isSame("action", failed, other)) {
        return " (a later attempt from " + other.attribute("client-node", "") + " succeeded)";
      }
    }
    return "";
  }

  private String moment(Element operation) {
    long finished = Values.leadingNumber(operation.attribute("finished", "")).orElse(0);
    return source.moments().withZone(finished);
  }

  /** The section as XML; empty if it was not requested, or if no operation is known. */
  Optional<Element> xml() {
    if (source.fencing().isEmpty() || sections.stream().noneMatch(Section.FENCING::contains)) {
      return Optional.empty();
    }
    List<Element> operations = operations(true);
    return operations.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Element.of("fence_history", "status", "0")
                .withChildren(operations.stream().map(this::xml).toList()));
  }

  private Element xml(Element operation) {
    return FenceEventFormatter.xml(
        hasFailed(operation) ? operation : operation.without("reason"), "0", moment(operation));
  }
}
