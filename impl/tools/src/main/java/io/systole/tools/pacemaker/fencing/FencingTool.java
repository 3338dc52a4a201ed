package io.systole.tools.pacemaker.fencing;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.admin.AdminException;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.nodes.NodeFencing;
import io.systole.agents.FenceDevice;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.OutputFormat;
import io.systole.tools.pacemaker.PacemakerCommand;
import io.systole.tools.pacemaker.PacemakerOptions;
import io.systole.tools.pacemaker.TargetNodeResolver;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code stonith_admin}: fences by hand, and manages fence devices and the history. */
public final class FencingTool implements PacemakerCommand {

  /** The options that select an operation. A command line must have exactly one of them. */
  private static final ImmutableList<String> COMMANDS =
      ImmutableList.of(
          "fence",
          "unfence",
          "reboot",
          "confirm",
          "history",
          "last",
          "list",
          "list-registered",
          "list-installed",
          "list-targets",
          "query",
          "metadata",
          "validate",
          "register",
          "deregister",
          "register-level",
          "deregister-level");

  private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(2);

  @Override
  public String name() {
    return "stonith_admin";
  }

  @Override
  public String summary() {
    return "Fence a node, confirm that it is off, and show and test fence devices. What is"
        + " registered by hand counts on this node until the cluster's configuration of"
        + " devices changes; to keep a device, put it into the CIB.";
  }

  @Override
  public Options options() {
    PacemakerOptions options =
        new PacemakerOptions()
            .value("F", "fence", "NODE", "Power a node off.")
            .value("U", "unfence", "NODE", "Power a node on.")
            .value("B", "reboot", "NODE", "Power a node off and on again.")
            .value(
                "C",
                "confirm",
                "NODE",
                "Tell the cluster that you have turned a node off. Its resources start elsewhere:"
                    + " if it still runs, data is lost. Refused for a node that takes part in the"
                    + " cluster.")
            .value("H", "history", "NODE", "Show the last success for a node, or with * for all.")
            .value("h", "last", "NODE", "Show when a node was last fenced.")
            .value("l", "list", "NODE", "List the devices that can fence a node from here.")
            .flag("L", "list-registered", "List all devices that this node could use.")
            .flag("I", "list-installed", "List the fence agents of this node.")
            .value("s", "list-targets", "DEVICE", "List the nodes that a device can fence.")
            .value("Q", "query", "DEVICE", "Check that a device answers this node.")
            .flag("M", "metadata", "Show what an agent says of itself. Needs --agent.")
            .flag("K", "validate", "Have an agent check parameters. Needs --agent.")
            .value("R", "register", "DEVICE", "Add a device on this node. Needs --agent.")
            .value("D", "deregister", "DEVICE", "Remove a device on this node.")
            .value(
                "r",
                "register-level",
                "TARGET",
                "Add a level on this node. TARGET is NAME, @PATTERN or ATTRIBUTE=VALUE. Needs"
                    + " --index and --device.")
            .value(
                "d", "deregister-level", "TARGET", "Remove a level on this node. Needs --index.");
    return details(options).addFormat().get();
  }

  private static PacemakerOptions details(PacemakerOptions options) {
    return options
        .value("a", "agent", "AGENT", "The fence agent, such as fence_ipmilan.")
        .value("o", "option", "NAME=VALUE", "A parameter of the device; may be repeated.")
        .value("e", "env-option", "NAME", "A parameter whose value is in OCF_RESKEY_NAME.")
        .value("v", "device", "DEVICE", "A device of the level; may be repeated.")
        .value("i", "index", "LEVEL", "The level, 1 to 9.")
        .value("t", "timeout", "SECONDS", "How long each device may take (default 120).")
        .value("y", "delay", "SECONDS", "Wait before fencing, beside the devices' own delays.")
        .value("", "tolerance", "SECONDS", "Do nothing if the same succeeded within this time.")
        .value("T", "tag", "TAG", "A name for the history and the logs.")
        .flag("n", "as-node-id", "The node of --last is given by its id.")
        .flag("V", "verbose", "With --history: all operations, also failed and pending ones.")
        .flag("c", "cleanup", "With --history: forget the operations that have ended.")
        .flag("b", "broadcast", "Changes nothing: every fencer has the history of all nodes.")
        .flagAlias("", "html-cgi")
        .valueAlias("", "html-stylesheet", "URI")
        .valueAlias("", "html-title", "TEXT")
        .flag("q", "quiet", "Show less: with --history a time alone, with --validate nothing.");
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    StonithResultWriter output =
        new StonithResultWriter(
            context.terminal(), context.request(), OutputFormat.of(line) == OutputFormat.XML);
    return run(context, line, output);
  }

  private ExitCode run(Context context, CommandLine line, StonithResultWriter output)
      throws AdminException {
    String what = PacemakerOptions.theOne(line, COMMANDS.toArray(String[]::new));
    switch (what) {
      case "fence" -> fence(context, line, "off", line.getOptionValue(what));
      case "unfence" -> fence(context, line, "on", line.getOptionValue(what));
      case "reboot" -> fence(context, line, "reboot", line.getOptionValue(what));
      case "confirm" -> confirm(context, line);
      case "history" -> {
        history(context, line, output);
        return ExitCode.OK;
      }
      case "last" -> {
        last(context, line, output);
        return ExitCode.OK;
      }
      case "list-installed", "metadata", "validate" -> {
        return agents(context, line, output);
      }
      default -> {
        devices(context, line, output);
        return ExitCode.OK;
      }
    }
    output.done();
    return ExitCode.OK;
  }

  private void fence(Context context, CommandLine line, String action, String node)
      throws AdminException {
    Duration tolerance = context.seconds(line, "tolerance", Duration.ZERO);
    if (tolerance.isPositive() && isDone(context, action, node, tolerance)) {
      return;
    }
    Element request =
        NodeFencing.request(node, action, context.seconds(line, "timeout", DEFAULT_TIMEOUT))
            .with("client", client(line));
    String delay = line.getOptionValue("delay", "0");
    if (delay.equals("-1")) {
      throw AdminException.usage(
          "--delay -1 is not supported: the devices keep their own delays",
          "Change pcmk_delay_base and pcmk_delay_max of the devices.");
    }
    if (!delay.equals("0")) {
      long millis = context.seconds(line, "delay", Duration.ZERO).toMillis();
      request = request.with("delay-millis", Long.toString(millis));
    }
    NodeFencing.fenceAtOnce(context, request);
  }

  private static boolean isDone(Context context, String action, String node, Duration tolerance)
      throws AdminException {
    return FencingStillInEffect.of(context, node)
        .filter(last -> last.action().equals(action) && last.endedWithin(tolerance))
        .isPresent();
  }

  private void confirm(Context context, CommandLine line) throws AdminException {
    String target =
        CibFragments.knownNode(context.cluster().query(""), line.getOptionValue("confirm"));
    NodeFencing.confirm(context, target, client(line));
  }

  private String client(CommandLine line) {
    String tag = line.getOptionValue("tag", "");
    return tag.isEmpty() ? name() : name() + "." + tag;
  }

  private static void history(Context context, CommandLine line, StonithResultWriter output)
      throws AdminException {
    String node = line.getOptionValue("history");
    if (line.hasOption("cleanup")) {
      Element clear = Element.of("clear-fence-history");
      context
          .cluster()
          .fencer(
              node.equals("*")
                  ? clear
                  : clear.with("target", TargetNodeResolver.spelling(context, node)));
      output.done();
      return;
    }
    FencingHistoryOutput events =
        new FencingHistoryOutput(output, context.cluster().fenceHistory().children(), node);
    if (line.hasOption("quiet") && !output.xml()) {
      events.showTime();
    } else if (line.hasOption("verbose")) {
      events.showAll();
    } else {
      events.showLatest();
    }
  }

  private static void last(Context context, CommandLine line, StonithResultWriter output)
      throws AdminException {
    String given = line.getOptionValue("last");
    String node = given;
    if (line.hasOption("as-node-id")) {
      node =
          context.cluster().query("nodes").children("node").stream()
              .filter(known -> known.id().equals(given))
              .map(known -> known.attribute("uname", given))
              .findFirst()
              .orElse(given);
    }
    new FencingHistoryOutput(output, context.cluster().fenceHistory().children(), node)
        .showLastOff(node);
  }

  private static ExitCode agents(Context context, CommandLine line, StonithResultWriter output)
      throws AdminException {
    FencingAgents agents = FencingAgents.of(context, output);
    if (line.hasOption("list-installed")) {
      agents.list();
      return ExitCode.OK;
    }
    String agent = PacemakerOptions.needed(line, "agent");
    if (line.hasOption("metadata")) {
      agents.metadata(agent);
      return ExitCode.OK;
    }
    return agents.validate(
        new FenceDevice(line.getOptionValue("device", agent), agent, parameters(context, line)),
        context.seconds(line, "timeout", DEFAULT_TIMEOUT),
        line.hasOption("quiet"));
  }

  private static void devices(Context context, CommandLine line, StonithResultWriter output)
      throws AdminException {
    FencingDevices devices =
        new FencingDevices(context, output, context.seconds(line, "timeout", DEFAULT_TIMEOUT));
    if (line.hasOption("list") || line.hasOption("list-registered")) {
      devices.list(line.getOptionValue("list", ""));
    } else if (line.hasOption("list-targets")) {
      devices.listTargets(line.getOptionValue("list-targets"));
    } else if (line.hasOption("query")) {
      devices.query(line.getOptionValue("query"));
    } else if (line.hasOption("register")) {
      devices.register(
          line.getOptionValue("register"),
          PacemakerOptions.needed(line, "agent"),
          parameters(context, line));
    } else if (line.hasOption("deregister")) {
      devices.deregister(line.getOptionValue("deregister"));
    } else if (line.hasOption("register-level")) {
      PacemakerOptions.needed(line, "device");
      devices.registerLevel(
          line.getOptionValue("register-level"),
          index(line),
          List.of(line.getOptionValues("device")));
    } else {
      devices.deregisterLevel(line.getOptionValue("deregister-level"), index(line));
    }
  }

  private static String index(CommandLine line) throws AdminException {
    String index = PacemakerOptions.needed(line, "index");
    if (!index.matches("[1-9]")) {
      throw AdminException.usage("--index '" + index + "' is no level", "Give 1 to 9.");
    }
    return index;
  }

  private static ImmutableSortedMap<String, String> parameters(Context context, CommandLine line)
      throws AdminException {
    Map<String, String> parameters = new TreeMap<>();
    for (String option : values(line, "option")) {
      int assign = option.indexOf('=');
      if (assign < 1) {
        throw AdminException.usage("--option '" + option + "' has no value", "Give NAME=VALUE.");
      }
      parameters.put(option.substring(0, assign), option.substring(assign + 1));
    }
    for (String name : values(line, "env-option")) {
      String value = context.environment("OCF_RESKEY_" + name);
      if (value.isEmpty()) {
        throw AdminException.usage(
            "OCF_RESKEY_" + name + " is not set", "Set it, or use --option.");
      }
      parameters.put(name, value);
    }
    return ImmutableSortedMap.copyOf(parameters);
  }

  private static List<String> values(CommandLine line, String option) {
    String[] values = line.getOptionValues(option);
    return values == null ? List.of() : List.of(values);
  }
}
