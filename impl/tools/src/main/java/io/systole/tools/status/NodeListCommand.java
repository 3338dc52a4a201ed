package io.systole.tools.status;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.status.NodeList;
import io.systole.tools.command.Context;
import io.systole.tools.command.ReadingCommand;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code systole node list}: one line per node. */
public final class NodeListCommand implements ReadingCommand<NodeList> {

  @Override
  public Usage usage() {
    return new Usage(
        "node list",
        "",
        "List the nodes with their state",
        "",
        ImmutableList.of(new Example("systole node list", "prints one line per node")),
        new Options());
  }

  @Override
  public Class<NodeList> result() {
    return NodeList.class;
  }

  @Override
  public NodeList ask(Context context, CommandLine line) throws AdminException {
    context.noArguments(line);
    return NodeList.of(context.cib().ask(new ClusterStatus.Summary()));
  }

  @Override
  public void print(Context context, CommandLine line, NodeList result) {
    result
        .nodes()
        .forEach(node -> context.terminal().line(node.name() + "\t" + node.condition().word()));
  }
}
