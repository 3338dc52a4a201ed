package io.systole.tools.why;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.cib.SavedCib;
import io.systole.admin.pictures.ClusterDiagram;
import io.systole.admin.status.ResourceGraph;
import io.systole.scheduler.state.Origin;
import io.systole.tools.command.Context;
import io.systole.tools.command.ReadingCommand;
import io.systole.tools.command.Usage;
import io.systole.tools.simulate.CibSource;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;

/** {@code systole diagram}: draws resources, constraints and nodes. */
public final class DiagramCommand implements ReadingCommand<ResourceGraph> {

  @Override
  public Usage usage() {
    return new Usage(
            "diagram", "[RESOURCE]", "Draw resources, their constraints and where they run")
        .description(
            "Prints a picture as SVG. With RESOURCE it has only that resource, all that it depends"
                + " on, and all that depends on it. Nothing is changed.")
        .example("> cluster.svg", "draws the running cluster")
        .example("web --cib saved.xml > web.svg", "draws a part of a saved CIB")
        .option(WhyCommand.CIB);
  }

  @Override
  public ImmutableList<String> formats() {
    return ImmutableList.of("svg");
  }

  @Override
  public Class<ResourceGraph> result() {
    return ResourceGraph.class;
  }

  @Override
  public ResourceGraph ask(Context context, CommandLine line) throws AdminException {
    Optional<String> resource =
        line.getArgList().isEmpty()
            ? Optional.empty()
            : Optional.of(context.oneArgument(line, "RESOURCE"));
    Element cib = CibSource.named(context, line);
    ResourceGraph graph =
        CibSource.origin(line) == Origin.LIVE
            ? context.cib().ask(new ResourceGraph.Graph(), cib)
            : ResourceGraph.of(cib, SavedCib.now(cib));
    return resource.isPresent() ? graph.around(resource.get()) : graph;
  }

  @Override
  public void print(Context context, CommandLine line, ResourceGraph graph) throws AdminException {
    context.terminal().document(Xml.writeIndented(ClusterDiagram.of(graph)));
  }
}
