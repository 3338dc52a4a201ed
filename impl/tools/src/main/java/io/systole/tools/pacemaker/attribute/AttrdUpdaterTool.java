package io.systole.tools.pacemaker.attribute;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Streams;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.cib.UtilizationAttributes;
import io.systole.protocol.attributes.CibWritePolicy;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.OutputFormat;
import io.systole.tools.pacemaker.PacemakerCommand;
import io.systole.tools.pacemaker.PacemakerOptions;
import io.systole.tools.pacemaker.PacemakerXmlResultWriter;
import io.systole.tools.pacemaker.TargetNodeResolver;
import io.systole.tools.pacemaker.TextOrXmlOutput;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;

/**
 * {@code attrd_updater}: reads and sets the transient node attributes that agents maintain. It asks
 * the attribute manager, which has a new value before the CIB does.
 */
public final class AttrdUpdaterTool implements PacemakerCommand {

  private static final ImmutableList<String> COMMANDS =
      ImmutableList.of(
          "query", "update", "value", "update-both", "update-delay", "delete", "refresh");

  @Override
  public String name() {
    return "attrd_updater";
  }

  @Override
  public String summary() {
    return "Read and set attributes that a node has until it leaves the cluster.";
  }

  @Override
  public Options options() {
    return new PacemakerOptions()
        .value("n", "name", "NAME", "The attribute.")
        .value("P", "pattern", "PATTERN", "All whose names match a regular expression.")
        .value("U", "update", "VALUE", "Set the value; value++ and value+=N add to it.")
        .value("v", "value", "VALUE", "The same as --update.")
        .value("B", "update-both", "VALUE", "The same as --update, for use with --delay.")
        .flag("Y", "update-delay", "Change the delay, and keep the value.")
        .flag("Q", "query", "Print the value (the default).")
        .flag("D", "delete", "Take it away.")
        .flag("R", "refresh", "Accepted, and without effect.")
        .value("N", "node", "NODE", "The node whose attribute is meant (default: this one).")
        .flag("A", "all", "With --query: of all nodes.")
        .value("d", "delay", "SECONDS", "Gather changes for so long before the CIB gets them.")
        .flag("p", "private", "Keep it out of the CIB.")
        .optional("W", "wait", "UNTIL", "Wait until the value is set, also in an agent.")
        .value("l", "lifetime", "LIFETIME", "Accepted, and without effect.")
        .value("s", "set", "SET", "Accepted, and without effect.")
        .flag("z", "utilization", "It is one of the node's utilization, such as its memory.")
        .valueAlias("S", "section", "SECTION")
        .flag("q", "quiet", "Print the value alone.")
        .flag("V", "verbose", "Accepted, and without effect.")
        .addFormat()
        .get();
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    // Of several options such as --update and --delete, the last one wins, as in Pacemaker.
    // OpenStack's fence agents rely on that.
    Optional<Option> command =
        Streams.findLast(
            Arrays.stream(line.getOptions())
                .filter(given -> COMMANDS.contains(given.getLongOpt())));
    String name = command.map(Option::getLongOpt).orElse("query");
    if (name.equals("query")) {
      return query(context, line);
    }
    applyWait(context, line);
    TextOrXmlOutput answer = new TextOrXmlOutput(context, line);
    switch (name) {
      case "refresh" -> {}
      case "update-delay" -> updateDelay(context, line);
      default -> change(context, line, command.map(Option::getValue));
    }
    return answer.end(ExitCode.OK);
  }

  static void applyWait(Context context, CommandLine line) {
    if (line.hasOption("wait") && !line.getOptionValue("wait", "").equals("no")) {
      context.awaitAttributes();
    }
  }

  private static void change(Context context, CommandLine line, Optional<String> value)
      throws AdminException {
    String node = node(context, line);
    for (String name : changed(context, line, node, value.isEmpty())) {
      if (value.isEmpty()) {
        context.cluster().clearAttribute(node, name);
      } else {
        context.cluster().setAttribute(node, name, value.get(), publication(line));
      }
    }
  }

  private static String node(Context context, CommandLine line) throws AdminException {
    return TargetNodeResolver.spelling(
        context, TargetNodeResolver.orNamed(context, line.getOptionValue("node", "")));
  }

  private static void updateDelay(Context context, CommandLine line) throws AdminException {
    String _ = PacemakerOptions.needed(line, "delay");
    for (Element attribute : known(context, line, "")) {
      context
          .cluster()
          .setAttribute(
              attribute.attribute("node", ""),
              attribute.attribute("name", ""),
              attribute.attribute("value", ""),
              publication(line));
    }
  }

  private static CibWritePolicy publication(CommandLine line) throws AdminException {
    return new CibWritePolicy(
        line.hasOption("private"), PacemakerOptions.time(line, "delay").map(Duration::toMillis));
  }

  private static ImmutableList<String> changed(
      Context context, CommandLine line, String node, boolean deletes) throws AdminException {
    if (!line.hasOption("pattern")) {
      String name = PacemakerOptions.needed(line, "name");
      if (line.hasOption("utilization")) {
        return ImmutableList.of(UtilizationAttributes.attribute(name));
      }
      // A query by name finds utilization attributes too, so a deletion must also remove those.
      return deletes
              && known(context, line, node).stream().anyMatch(AttrdUpdaterTool::isUtilization)
          ? ImmutableList.of(name, UtilizationAttributes.attribute(name))
          : ImmutableList.of(name);
    }
    return known(context, line, node).stream()
        .map(attribute -> attribute.attribute("name", ""))
        .collect(ImmutableList.toImmutableList());
  }

  /** The attributes that the options select. An empty {@code node} means all nodes. */
  private static ImmutableList<Element> known(Context context, CommandLine line, String node)
      throws AdminException {
    return meant(context.cluster().attributes(), line, node);
  }

  private static ImmutableList<Element> meant(Element attributes, CommandLine line, String node)
      throws AdminException {
    Predicate<String> names = names(line);
    return attributes.children("attribute").stream()
        .filter(attribute -> attribute.attribute("value").isPresent() || !isUtilization(attribute))
        .filter(attribute -> node.isEmpty() || attribute.attribute("node", "").equals(node))
        .filter(attribute -> names.test(shownName(attribute)))
        .filter(attribute -> !line.hasOption("utilization") || isUtilization(attribute))
        .collect(ImmutableList.toImmutableList());
  }

  private static String shownName(Element attribute) {
    return UtilizationAttributes.nameInSet(attribute.attribute("name", ""));
  }

  private static boolean isUtilization(Element attribute) {
    return UtilizationAttributes.set(attribute.attribute("name", "")).equals("utilization");
  }

  private static Predicate<String> names(CommandLine line) throws AdminException {
    return line.hasOption("pattern")
        ? PacemakerOptions.pattern(line)
        : PacemakerOptions.needed(line, "name")::equals;
  }

  private static ExitCode query(Context context, CommandLine line) throws AdminException {
    boolean all = line.hasOption("all");
    String node = all ? "" : node(context, line);
    // As in Pacemaker, a query also finds deleted attributes, and shows an empty value for them.
    ImmutableList<Element> found = meant(context.cluster().attributesWithDeleted(), line, node);
    if (found.isEmpty()) {
      throw new AdminException(
          Kind.CONFIGURATION,
          lenientFormat(
              "Could not query value of %s: attribute does not exist",
              line.getOptionValue("name", line.getOptionValue("pattern"))),
          "");
    }
    if (OutputFormat.of(line) == OutputFormat.XML) {
      PacemakerXmlResultWriter.print(
          context, found.stream().map(AttrdUpdaterTool::result).toList(), ExitCode.OK);
      return ExitCode.OK;
    }
    for (Element attribute : found) {
      String value = attribute.attribute("value", "");
      context
          .terminal()
          .line(
              line.hasOption("quiet")
                  ? value
                  : lenientFormat(
                      "name=\"%s\" host=\"%s\" value=\"%s\"",
                      shownName(attribute), attribute.attribute("node", ""), value));
    }
    return ExitCode.OK;
  }

  private static Element result(Element attribute) {
    return Element.of(
        "attribute",
        "name",
        shownName(attribute),
        "value",
        attribute.attribute("value", ""),
        "host",
        attribute.attribute("node", ""));
  }
}
