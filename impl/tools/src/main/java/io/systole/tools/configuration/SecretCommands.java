package io.systole.tools.configuration;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.catalog.AccessActions;
import io.systole.admin.catalog.ActionDescription;
import io.systole.admin.change.Action;
import io.systole.admin.secrets.SecretList;
import io.systole.tools.command.ActionSyntax;
import io.systole.tools.command.ClusterChangeCommand;
import io.systole.tools.command.Command;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.ReadingCommand;
import io.systole.tools.command.Usage;
import java.util.stream.Collectors;
import org.apache.commons.cli.CommandLine;

/** {@code systole secret ...}: manages parameter values that are kept out of the CIB. */
public final class SecretCommands {

  private static final String BY_SSH = " Every node must be reachable by ssh.";

  private SecretCommands() {}

  public static ImmutableList<Command> all() {
    return ImmutableList.of(
        new Change(
            AccessActions.SET_SECRET,
            "The value is asked for, or read from standard input. Each node keeps it in"
                + " a file, and the CIB has lrm:// in its place."
                + BY_SSH,
            "db password",
            "asks for the password of db"),
        new Change(
            AccessActions.STASH_SECRET,
            "The parameter changes, so the resource restarts or reloads." + BY_SSH,
            "db password",
            "hides the present password"),
        new Change(
            AccessActions.UNSTASH_SECRET,
            "The parameter changes, so the resource restarts or reloads." + BY_SSH,
            "db password",
            "makes it an ordinary parameter"),
        new Change(
            AccessActions.DELETE_SECRET,
            "The files go when the cluster has acted on the change." + BY_SSH,
            "db password",
            "removes the password"),
        new Change(
            AccessActions.SYNC_SECRETS,
            "Use it after a node was down or reinstalled. It is refused if this node"
                + " lacks a secret of the CIB."
                + BY_SSH,
            "",
            "makes all nodes equal to this one"),
        new Listing(
            new Usage("secret list", "", "List the secrets of this node, without their values")
                .example("", "prints the resource, the parameter and the state of its file"),
            false),
        new Listing(
            new Usage("secret check", "", "Check that all nodes have the same secrets")
                .description(
                    "The status is 1 if a secret of the CIB is missing, damaged or"
                        + " different on a node, or if a node does not answer. No value"
                        + " leaves its node.")
                .example("", "prints the state of each secret on each node"),
            true));
  }

  private record Change(
      ActionDescription<Action<String>> described,
      String description,
      String example,
      String effect)
      implements ClusterChangeCommand<String> {

    @Override
    public Usage usage() {
      return ActionSyntax.usage(described).description(description).example(example, effect);
    }

    @Override
    public Action<String> action(Context context, CommandLine line) throws AdminException {
      return ActionSyntax.action(described, context, line);
    }

    @Override
    public void print(Context context, CommandLine line, String sentence) {
      context.terminal().line(sentence);
    }
  }

  private record Listing(Usage usage, boolean allNodes) implements ReadingCommand<SecretList> {

    @Override
    public Class<SecretList> result() {
      return SecretList.class;
    }

    @Override
    public SecretList ask(Context context, CommandLine line) throws AdminException {
      context.noArguments(line);
      return allNodes ? SecretList.ofAllNodes(context) : SecretList.ofThisNode(context);
    }

    @Override
    public ExitCode exitCode(SecretList list) {
      return allNodes && !list.isSound() ? ExitCode.ERROR : ExitCode.OK;
    }

    @Override
    public void print(Context context, CommandLine line, SecretList list) {
      for (SecretList.Entry one : list.secrets()) {
        String states =
            one.nodes().entrySet().stream()
                .map(node -> node.getKey() + ": " + Ascii.toLowerCase(node.getValue().name()))
                .collect(Collectors.joining(", "));
        context
            .terminal()
            .line(
                one.resource()
                    + "\t"
                    + one.parameter()
                    + "\t"
                    + states
                    + (one.used() ? "" : "\tnot in the CIB"));
      }
    }
  }
}
