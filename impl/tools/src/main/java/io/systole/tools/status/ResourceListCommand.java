package io.systole.tools.status;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.status.ClusterStatus.Resource;
import io.systole.admin.status.ResourceList;
import io.systole.tools.command.Context;
import io.systole.tools.command.ReadingCommand;
import java.util.stream.Collectors;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code systole resource list}: one line per primitive. */
public final class ResourceListCommand implements ReadingCommand<ResourceList> {

  @Override
  public Usage usage() {
    return new Usage(
        "resource list",
        "",
        "List the resources with where they run",
        "",
        ImmutableList.of(new Example("systole resource list", "prints one line per resource")),
        new Options());
  }

  @Override
  public Class<ResourceList> result() {
    return ResourceList.class;
  }

  @Override
  public ResourceList ask(Context context, CommandLine line) throws AdminException {
    context.noArguments(line);
    return ResourceList.of(context.cib().ask(new ClusterStatus.Summary()));
  }

  @Override
  public void print(Context context, CommandLine line, ResourceList result) {
    for (Resource primitive : result.resources()) {
      context.terminal().line(primitive.id() + "\t" + primitive.agent() + "\t" + where(primitive));
    }
  }

  private static String where(Resource primitive) {
    return primitive.states().isEmpty()
        ? (primitive.stateHidden() ? "Unknown" : "Stopped")
        : primitive.states().entrySet().stream()
            .map(place -> place.getValue() + " " + place.getKey())
            .collect(Collectors.joining(", "));
  }
}
