package io.systole.admin.plan;

import io.systole.admin.progress.RunningOperation;
import io.systole.scheduler.display.TextListWriter;
import java.util.List;

/** A preview as text. */
final class PlanText {

  private final TextListWriter out = new TextListWriter();

  private PlanText() {}

  static List<String> lines(PlanPreview preview) {
    PlanText text = new PlanText();
    text.underWay(preview.underWay());
    if (preview.withChange()) {
      text.list(
          "On account of the change",
          preview.caused(),
          "The change by itself would cause nothing to be done.");
      text.more("In any case", preview.dueAnyway());
      text.more("Not to be done any more", preview.dropped());
      text.places(preview.placements());
      text.outages(preview.outages());
    } else {
      text.list(
          "What the cluster is about to do",
          preview.dueAnyway(),
          preview.underWay().isEmpty()
              ? "Nothing is to be done: everything is as it shall be."
              : "Nothing else is to be done.");
    }
    text.size(preview.operations());
    return text.out.toString().lines().toList();
  }

  private void underWay(List<RunningOperation> running) {
    if (!running.isEmpty()) {
      out.begin("Under way");
      running.forEach(one -> out.item(one.sentence()));
      out.end();
      out.blank();
    }
  }

  private void list(String title, List<Step> steps, String none) {
    if (steps.isEmpty()) {
      out.line(none);
      return;
    }
    out.begin(title);
    steps.forEach(step -> out.item(step.text()));
    out.end();
  }

  private void more(String title, List<Step> steps) {
    if (!steps.isEmpty()) {
      out.blank();
      list(title, steps, "");
    }
  }

  private void places(List<PlanPreview.Placement> placements) {
    if (placements.isEmpty()) {
      return;
    }
    out.blank();
    out.begin("Where resources would be in the end");
    for (PlanPreview.Placement one : placements) {
      String before = one.before().orElse(one.added() ? "not configured" : "nowhere");
      out.item(one.resource() + ": " + one.after().orElse("nowhere") + " instead of " + before);
    }
    out.end();
  }

  private void outages(List<PlanPreview.Outage> outages) {
    if (!outages.isEmpty()) {
      out.blank();
      out.begin("Expected outage");
      outages.forEach(one -> out.item(one.service() + ": " + one.time().text()));
      out.end();
    }
  }

  private void size(long operations) {
    out.blank();
    out.line(
        operations == 0
            ? "No operation would be run."
            : "In all "
                + operations
                + (operations == 1 ? " operation" : " operations")
                + " would be run. To watch them one by one: systole simulate -S.");
  }
}
