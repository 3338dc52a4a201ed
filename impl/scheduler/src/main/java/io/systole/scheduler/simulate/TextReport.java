package io.systole.scheduler.simulate;

import com.google.common.collect.ImmutableSet;
import io.systole.scheduler.display.Section;
import io.systole.scheduler.display.StatusText;
import io.systole.scheduler.display.TextListWriter;
import io.systole.scheduler.state.ClusterState;
import java.util.List;

/** A report for people, as Pacemaker's tools lay it out. */
final class TextReport implements Report {

  private final TextListWriter out = new TextListWriter();
  private final ImmutableSet<Section> extras;

  TextReport(ImmutableSet<Section> extras) {
    this.extras = extras;
  }

  @Override
  public void time(String words) {
    out.line(words);
  }

  @Override
  public void before(ClusterState cluster) {
    StatusText status = new StatusText(cluster, out, true);
    if (status.writeWarnings()) {
      out.blank();
    }
    status.write("Current cluster status", extras);
  }

  @Override
  public void modifications(List<SimulatedChangeDescription> modifications) {
    out.blank();
    out.begin("Performing Requested Modifications");
    modifications.forEach(m -> out.item(m.text()));
    out.end();
  }

  @Override
  public void figures(String title, List<ScoreLine> figures) {
    if (title.isEmpty()) {
      figures.forEach(f -> out.line(f.text()));
      return;
    }
    out.blank();
    out.begin(title);
    figures.forEach(f -> out.item(f.text()));
    out.end();
  }

  @Override
  public void changes(List<Change> changes) {
    out.blank();
    out.begin("Transition Summary");
    Change.Widths widths = Change.Widths.of(changes);
    changes.forEach(c -> out.item(c.text(widths)));
    out.end();
  }

  @Override
  public void transition(List<ExecutedAction> executed) {
    out.blank();
    out.begin("Executing Cluster Transition");
    for (ExecutedAction action : executed) {
      if (action instanceof ExecutedAction.Pretence) {
        out.line(action.text());
      } else {
        out.item(action.text());
      }
    }
    out.end();
  }

  @Override
  public void after(ClusterState cluster) {
    out.blank();
    new StatusText(cluster, out, false).write("Revised Cluster Status", extras);
  }

  @Override
  public String finish() {
    return out.toString();
  }
}
