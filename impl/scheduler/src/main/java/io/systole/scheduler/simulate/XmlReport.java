package io.systole.scheduler.simulate;

import com.google.common.collect.ImmutableSet;
import io.systole.scheduler.display.Section;
import io.systole.scheduler.display.StatusXml;
import io.systole.scheduler.state.ClusterState;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.List;

/**
 * A report for programs: the elements that Pacemaker's tools write with {@code --output-as=xml}.
 */
final class XmlReport implements Report {

  private static final String API_VERSION = "2.38";

  private final Element.Builder root;
  private final ImmutableSet<Section> extras;

  XmlReport(String request, ImmutableSet<Section> extras) {
    this.extras = extras;
    root =
        Element.builder("pacemaker-result")
            .attributes("api-version", API_VERSION, "request", request);
  }

  @Override
  public void time(String words) {
    // Only the text report prints the simulated time. The XML report omits it.
  }

  @Override
  public void before(ClusterState cluster) {
    root.child(new StatusXml(cluster).write("cluster_status", extras));
  }

  @Override
  public void modifications(List<SimulatedChangeDescription> modifications) {
    Element.Builder list = Element.builder("modifications");
    for (SimulatedChangeDescription modification : modifications) {
      if (modification instanceof SimulatedChangeDescription.Setting s) {
        list.attribute(s.name(), s.value());
      } else {
        list.child(modification.xml());
      }
    }
    root.child(list.build());
  }

  @Override
  public void figures(String title, List<ScoreLine> figures) {
    String name =
        switch (title) {
          case "", ScoreReport.SCORES -> "allocations";
          case ScoreReport.UTILIZATION -> "utilizations";
          default -> "allocations_utilizations";
        };
    Element.Builder list = Element.builder(name);
    figures.forEach(f -> list.child(f.xml()));
    root.child(list.build());
  }

  @Override
  public void changes(List<Change> changes) {
    Element.Builder list = Element.builder("actions");
    changes.forEach(c -> list.child(c.xml()));
    root.child(list.build());
  }

  @Override
  public void transition(List<ExecutedAction> executed) {
    Element.Builder list = Element.builder("transition");
    for (ExecutedAction action : executed) {
      if (!(action instanceof ExecutedAction.Pretence)) {
        list.child(action.xml());
      }
    }
    root.child(list.build());
  }

  @Override
  public void after(ClusterState cluster) {
    root.child(new StatusXml(cluster).write("revised_cluster_status", extras));
  }

  @Override
  public String finish() {
    root.child(Element.of("status", "code", "0", "message", "OK"));
    return Xml.writeBare(root.build());
  }
}
