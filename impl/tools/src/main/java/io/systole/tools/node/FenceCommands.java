package io.systole.tools.node;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.admin.AdminException;
import io.systole.admin.access.CibFragments;
import io.systole.agents.FenceAgents;
import io.systole.protocol.fencing.Conclusion;
import io.systole.tools.Command;
import io.systole.tools.Context;
import io.systole.tools.ExitCode;
import io.systole.tools.ToolException;
import io.systole.xml.Element;
import java.time.Duration;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;

/** {@code systole fence}: fences a node by hand. */
public final class FenceCommands {

  private static final ImmutableSet<String> ACTIONS = ImmutableSet.of("reboot", "off", "on");
  private static final int DEFAULT_TIMEOUT_SECONDS = 60;

  private FenceCommands() {}

  public static ImmutableList<Command> all() {
    return ImmutableList.of(new Fence(), new FenceTestCommand());
  }

  /**
   * A request to have a node fenced.
   *
   * @param timeout of each fence device that is configured with none
   */
  public static Element request(String target, String action, Duration timeout) {
    return Element.of(
        "fence",
        "target",
        target,
        "action",
        action,
        "timeout-millis",
        Long.toString(timeout.toMillis()));
  }

  /** Sends a {@code <fence>} request, and gives the result when the cluster knows it. */
  public static Element fence(Context context, Element request) throws AdminException {
    Element known = withKnownTarget(context, request);
    return succeeded(known, context.cluster().fenceKnownToAll(known));
  }

  /**
   * The same, as soon as the devices have done it. The target may be any machine that a device
   * knows, also one that is not in the CIB.
   */
  public static void fenceAtOnce(Context context, Element request) throws AdminException {
    String target =
        CibFragments.spelling(context.cluster().query(""), request.attribute("target", ""));
    Element spelled = request.with("target", target);
    succeeded(spelled, context.cluster().fencer(spelled));
  }

  private static Element withKnownTarget(Context context, Element request) throws AdminException {
    String target = request.attribute("target", "");
    Element cib = context.cluster().query("");
    return request.with("target", CibFragments.knownNode(cib, target));
  }

  private static Element succeeded(Element request, Element fenced) throws AdminException {
    String target = request.attribute("target", "");
    if (!fenced.attribute("status", "").equals("ok")) {
      String reason = fenced.attribute("reason", "no reason given");
      throw new ToolException(
          code(reason),
          request.attribute("action", "") + " of " + target + " failed: " + reason,
          "See 'systole fence-test "
              + target
              + "', 'systole fence-history' and the log of the fencer on "
              + fenced.attribute("executor", "the nodes")
              + ".");
    }
    return fenced;
  }

  private static ExitCode code(String reason) {
    if (reason.startsWith(Conclusion.NO_DEVICE) || FenceAgents.tellsOfMissingAgent(reason)) {
      return ExitCode.NO_SUCH;
    }
    return reason.startsWith(Conclusion.TIME_OVER) ? ExitCode.TIMEOUT : ExitCode.ERROR;
  }

  private static final class Fence implements Command {
    @Override
    public Usage usage() {
      return new Usage(
          "fence",
          "NODE",
          "Power a node off and on again by its fence device",
          "The fencers of the cluster agree who does it. The command ends with the result; what"
              + " ran on the node is recovered elsewhere.",
          ImmutableList.of(
              new Example("systole fence node3", "reboots node3"),
              new Example("systole fence node3 --action off", "powers node3 off")),
          new Options()
              .addOption(
                  Option.builder("a")
                      .longOpt("action")
                      .hasArg()
                      .argName("ACTION")
                      .desc("reboot (the default), off or on")
                      .get())
              .addOption(
                  Option.builder("t")
                      .longOpt("timeout")
                      .hasArg()
                      .argName("SECONDS")
                      .desc("How long it may take (default " + DEFAULT_TIMEOUT_SECONDS + ").")
                      .get()));
    }

    @Override
    public ExitCode run(Context context, CommandLine line) throws AdminException {
      String target = context.oneArgument(line, "NODE");
      String action = line.getOptionValue("action", "reboot");
      if (!ACTIONS.contains(action)) {
        throw AdminException.usage(
            "there is no fence action '" + action + "'", "There are: reboot, off, on.");
      }
      Duration timeout =
          context.seconds(line, "timeout", Duration.ofSeconds(DEFAULT_TIMEOUT_SECONDS));
      Element fenced = fence(context, request(target, action, timeout));
      context
          .terminal()
          .line(action + " of " + target + " by " + fenced.attribute("executor", "?") + ": ok");
      return ExitCode.OK;
    }
  }
}
