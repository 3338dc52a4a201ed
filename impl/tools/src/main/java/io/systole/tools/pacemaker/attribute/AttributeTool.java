package io.systole.tools.pacemaker.attribute;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.CibAccess;
import io.systole.admin.attributes.AttributeLocation;
import io.systole.admin.edits.OptionValidator;
import io.systole.cib.options.NvPair;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.ToolException;
import io.systole.tools.pacemaker.CibErrorMessages;
import io.systole.tools.pacemaker.OptionMetadataWriter;
import io.systole.tools.pacemaker.PacemakerCommand;
import io.systole.tools.pacemaker.PacemakerOptions;
import io.systole.tools.pacemaker.TextOrXmlOutput;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.DefaultParser;
import org.apache.commons.cli.Options;
import org.apache.commons.cli.ParseException;
import org.jspecify.annotations.Nullable;

/** {@code crm_attribute}: reads and sets options of the cluster and attributes of nodes. */
public final class AttributeTool implements PacemakerCommand {

  @Override
  public String name() {
    return "crm_attribute";
  }

  @Override
  public String summary() {
    return "Read and set options of the cluster and attributes of nodes.";
  }

  @Override
  public Options options() {
    return new PacemakerOptions()
        .value("n", "name", "NAME", "The option or attribute.")
        .valueAlias("", "attr-name", "NAME", "--name")
        .value("P", "pattern", "PATTERN", "All whose names match a regular expression.")
        .optional("p", "promotion", "RESOURCE", "The promotion score of a resource on a node.")
        .value("i", "id", "ID", "The very pair of that id.")
        .valueAlias("", "attr-id", "ID", "--id")
        .value("s", "set-name", "ID", "Within the set of that id.")
        .flag("G", "query", "Print the value.")
        .flag("D", "delete", "Take it away.")
        .value("v", "update", "VALUE", "Give it a value.")
        .value("d", "default", "VALUE", "What is printed where there is none.")
        .value("l", "lifetime", "LIFETIME", "Of a node's attribute: reboot or forever.")
        .value("N", "node", "NODE", "The node whose attribute is meant.")
        .value(
            "t",
            "type",
            "SECTION",
            "crm_config, rsc_defaults, op_defaults, nodes, status, or a lifetime.")
        .flag("z", "utilization", "What a node has is meant, instead of its attributes.")
        .flag("q", "quiet", "Print the value alone.")
        .flag("V", "verbose", "Print the reason of a failure, as on a terminal.")
        .addOlderNames()
        .valueAlias("", "attr-value", "VALUE", "--update")
        .valueAlias("", "node-uname", "NODE", "--node")
        .flag("", "score", "Take value++ and value+=N for sums, as is always done.")
        .optional("W", "wait", "UNTIL", "Wait until the value is set, also in an agent.")
        .value("L", "list-options", "KIND", "Describe the options of a kind: cluster.")
        .flag("a", "all", "With --list-options: also those that are deprecated.")
        .addFormat()
        .get();
  }

  /**
   * The attribute that a command refers to.
   *
   * @param names a filter for the existing {@code <nvpair>} elements to read or change
   * @param name the attribute's name, used if the attribute has to be created
   */
  private record Asked(
      AttributeLocation home, Predicate<Element> names, String name, TextOrXmlOutput answer) {}

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    TextOrXmlOutput answer = new TextOrXmlOutput(context, line);
    String kind = line.getOptionValue("list-options");
    if (kind == null) {
      try {
        run(context, line, answer);
      } catch (AdminException e) {
        throw CibErrorMessages.of(CibErrorMessages.OPERATION, e);
      }
    } else if (kind.equals("cluster")) {
      OptionMetadataWriter.CLUSTER.add(answer, line.hasOption("all"));
    } else {
      throw AdminException.usage(
          "Invalid --list-options value '" + kind + "'. Allowed values: cluster", "");
    }
    return answer.end(ExitCode.OK);
  }

  /** Runs {@code crm_attribute} on behalf of a wrapper, such as {@code crm_standby}. */
  ExitCode run(Context context, List<String> arguments) throws AdminException {
    try {
      return run(context, new DefaultParser().parse(options(), arguments.toArray(String[]::new)));
    } catch (ParseException e) {
      throw new IllegalStateException("crm_attribute does not know " + arguments, e);
    }
  }

  private static void run(Context context, CommandLine line, TextOrXmlOutput answer)
      throws AdminException {
    String name = name(context, line);
    String value = line.getOptionValue("update");
    boolean deletes = line.hasOption("delete");
    if ((deletes || value != null)
        && name.isEmpty()
        && !line.hasOption("pattern")
        && id(line) == null) {
      throw ToolException.terse(
          ExitCode.USAGE,
          "Error: must specify attribute name or pattern to " + (deletes ? "delete" : "update"),
          "--name is missing.");
    }
    AttrdUpdaterTool.applyWait(context, line);
    CibAccess access = context.cib();
    Asked asked =
        new Asked(
            AttributeLocationOptions.home(context, line, access.query("")),
            meant(line, name),
            name,
            answer);
    if (value != null) {
      try {
        set(access, line, asked, value);
        // Warn of a bad name or value. Skip that for an interactive user of a live cluster, because
        // set() has already printed the warnings.
        if (!(access.isLive() && context.caller().takesAdvice())) {
          OptionValidator.warning(asked.home().scope(), asked.name(), value)
              .ifPresent(context.caller().notices());
        }
      } catch (AdminException e) {
        if (e.kind() == Kind.NOT_ALLOWED) {
          answer.warn(
              lenientFormat(
                  "Error setting %s=%s (section=%s, set=%s): Permission denied",
                  name, value, asked.home().scope(), line.getOptionValue("set-name", "<null>")));
        }
        throw e;
      }
    } else if (deletes) {
      delete(context, access, asked);
    } else {
      query(context, line, asked);
    }
  }

  private static String name(Context context, CommandLine line) throws AdminException {
    String resource = promoted(context, line);
    return resource.isEmpty() ? line.getOptionValue("name", "") : "master-" + resource;
  }

  private static String promoted(Context context, CommandLine line) throws AdminException {
    if (!line.hasOption("promotion")) {
      return "";
    }
    String named = line.getOptionValue("promotion", "");
    String resource = named.isEmpty() ? context.environment("OCF_RESOURCE_INSTANCE") : named;
    if (resource.isEmpty()) {
      throw ToolException.terse(
          ExitCode.USAGE,
          "-p/--promotion must be called from an OCF resource agent or with a resource ID"
              + " specified",
          "Name the resource, as in --promotion=db.");
    }
    return resource;
  }

  private static Predicate<Element> meant(CommandLine line, String name) throws AdminException {
    String id = id(line);
    if (line.hasOption("pattern")) {
      Predicate<String> names = PacemakerOptions.pattern(line);
      return pair -> names.test(pair.attribute("name", ""));
    }
    return pair ->
        (id == null || pair.id().equals(id))
            && (name.isEmpty() || pair.attribute("name", "").equals(name));
  }

  private static void query(Context context, CommandLine line, Asked asked) throws AdminException {
    ImmutableList<Element> found = asked.home().presentPairs(asked.names());
    if (found.isEmpty() && line.hasOption("default")) {
      found =
          ImmutableList.of(
              Element.of(
                  NvPair.TAG, "name", asked.name(), "value", line.getOptionValue("default")));
    }
    if (found.isEmpty()) {
      throw new AdminException(
          Kind.NO_SUCH,
          lenientFormat("there is no %s in %s", asked.name(), asked.home().scope()),
          "");
    }

    String scope = asked.home().scope();
    boolean quiet = line.hasOption("quiet");
    for (Element pair : found) {
      String name = pair.attribute("name", "");
      String value = pair.attribute("value", "");
      String id = line.hasOption("id") ? "id=" + pair.id() : "";
      if (quiet && !asked.answer().isXml()) {
        context.terminal().document(value + "\n");
      } else {
        asked
            .answer()
            .add(
                lenientFormat("scope=%s %s name=%s value=%s", scope, id, name, value),
                Element.of("attribute", "name", name, "value", value, "scope", scope));
      }
    }
  }

  private static void set(CibAccess access, CommandLine line, Asked asked, String value)
      throws AdminException {
    if (asked.home().isTransient()) {
      setTransient(access, asked, Optional.of(value));
      return;
    }
    ImmutableList<Element> found = asked.home().pairs(asked.names());
    if (found.size() > 1 && !line.hasOption("pattern")) {
      reportSeveral(asked.answer(), asked.name(), found);
      throw ToolException.terse(
          ExitCode.MULTIPLE,
          "Please choose from one of the matches below and supply the 'id' with --attr-id",
          "");
    }
    if (!found.isEmpty()) {
      access.edit(
          found.stream()
              .map(pair ->
                  Element.of("modify", "section", "configuration", "create", "false")
                      .plus(pair.with("value", value)))
              .toArray(Element[]::new));
    } else if (asked.name().isEmpty()) {
      throw new AdminException(Kind.NO_SUCH, "no attribute matches", "Name a new one by --name.");
    } else {
      access.edit(asked.home().creation(id(line), asked.name(), value));
    }
  }

  /** Reports that several {@code <nvpair>} elements have the same name, and lists them. */
  public static void reportSeveral(TextOrXmlOutput answer, String name, List<Element> pairs) {
    answer.note("Multiple attributes match name=" + name);
    pairs.forEach(pair ->
        answer.note("  Value: " + pair.attribute("value", "") + " \t(id=" + pair.id() + ")"));
  }

  /**
   * Sets or deletes transient attributes. For {@code --pattern} or {@code --id}, the CIB supplies
   * the matching names. A {@code --name} is used directly, as it might not be in the CIB yet.
   */
  private static void setTransient(CibAccess access, Asked asked, Optional<String> value)
      throws AdminException {
    List<String> names =
        asked.name().isEmpty()
            ? asked.home().pairs(asked.names()).stream()
                .map(pair -> pair.attribute("name", ""))
                .toList()
            : ImmutableList.of(asked.name());
    for (String name : names) {
      access.setTransient(asked.home().node(), asked.home().transientName(name), value);
    }
  }

  private static void delete(Context context, CibAccess access, Asked asked) throws AdminException {
    AttributeLocation home = asked.home();
    if (home.isTransient() && !context.isOfFile()) {
      setTransient(access, asked, Optional.empty());
      return;
    }
    for (Element pair : home.pairs(asked.names())) {
      access.edit(
          Element.of("delete", "section", home.isTransient() ? "status" : "configuration")
              .plus(Element.of(NvPair.TAG, "id", pair.id())));
      asked
          .answer()
          .note(
              lenientFormat(
                  "Deleted %s %s: id=%s name=%s",
                  home.scope(),
                  home.node().isEmpty() ? "option" : "attribute",
                  pair.id(),
                  pair.attribute("name", "")));
    }
  }

  private static @Nullable String id(CommandLine line) {
    return line.getOptionValue("id");
  }
}
