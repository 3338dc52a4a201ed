package io.systole.tools.resource;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.CibAccess;
import io.systole.admin.access.CibFragments;
import io.systole.admin.actions.ChangeWarnings;
import io.systole.admin.agents.AgentCatalog;
import io.systole.admin.agents.NewResource;
import io.systole.agents.AgentMetadata;
import io.systole.kernel.AgentName;
import io.systole.tools.Command;
import io.systole.tools.Context;
import io.systole.tools.ExitCode;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.OptionGroup;
import org.apache.commons.cli.Options;

/** {@code systole resource create}: a resource without XML. */
final class CreateCommand implements Command {
  @Override
  public Usage usage() {
    return new Usage(
        "resource create",
        "NAME AGENT [PARAMETER=VALUE...]",
        "Add a resource to the configuration",
        "The resource gets a monitor and the timeouts that its agent advises. Unknown and"
            + " missing parameters are refused. 'systole agent show AGENT' lists the parameters.",
        ImmutableList.of(
            new Command.Example(
                "systole resource create address IPaddr2 ip=192.0.2.10 --group web",
                "adds an address to the group web"),
            new Command.Example(
                "systole resource create server systemd:nginx --group web",
                "runs nginx where the address is")),
        new Options()
            .addOptionGroup(
                new OptionGroup()
                    .addOption(
                        option("group", "Add it to the end of this group, which may be new.")
                            .hasArg()
                            .argName("GROUP")
                            .get())
                    .addOption(option("clone", "Run it on every node.").get())
                    .addOption(
                        option("promotable", "Run it on every node, and promote one.").get()))
            .addOption(
                option("meta", "Set a meta-attribute; may be repeated.")
                    .hasArg()
                    .argName("NAME=VALUE")
                    .get())
            .addOption(option("force", "Accept unknown and missing parameters.").get())
            .addOption(option("dry-run", "Print the XML and change nothing.").get()));
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    List<String> words = line.getArgList();
    if (words.size() < 2) {
      throw AdminException.usage("NAME or AGENT is missing", "See: systole help resource create");
    }
    AgentCatalog catalog = context.agentCatalog();
    AgentName agent = catalog.find(words.get(1));
    NewResource resource = new NewResource(words.getFirst(), agent, catalog.describe(agent));
    Map<String, String> parameters = pairs(words.subList(2, words.size()));
    if (!line.hasOption("force")) {
      check(resource, parameters);
    }
    Element element = element(resource, parameters, line);
    if (line.hasOption("dry-run")) {
      context.terminal().document(Xml.writeIndented(element));
    } else {
      add(context, resource, element);
    }
    return ExitCode.OK;
  }

  private static Option.Builder option(String name, String description) {
    return Option.builder().longOpt(name).desc(description);
  }

  private static Map<String, String> pairs(List<String> words) throws AdminException {
    Map<String, String> pairs = new LinkedHashMap<>();
    for (String word : words) {
      int sign = word.indexOf('=');
      if (sign <= 0) {
        throw AdminException.usage("'" + word + "' is no setting", "Write it as NAME=VALUE.");
      }
      String name = word.substring(0, sign);
      if (pairs.put(name, word.substring(sign + 1)) != null) {
        throw AdminException.usage("'" + name + "' is set twice", "Give one value.");
      }
    }
    return pairs;
  }

  private static void check(NewResource resource, Map<String, String> parameters)
      throws AdminException {
    for (String name : parameters.keySet()) {
      if (!resource.knows(name)) {
        throw AdminException.noSuch(
            "parameter",
            name,
            resource.metadata().parameters().stream().map(AgentMetadata.Parameter::name).toList());
      }
    }
    for (String name : resource.required()) {
      if (!parameters.containsKey(name)) {
        throw AdminException.usage(
            "the parameter '" + name + "' is required",
            "See: systole agent show " + resource.agent());
      }
    }
  }

  private static Element element(
      NewResource resource, Map<String, String> parameters, CommandLine line)
      throws AdminException {
    Map<String, String> meta =
        pairs(line.hasOption("meta") ? List.of(line.getOptionValues("meta")) : List.of());
    boolean promotable = line.hasOption("promotable");
    if (!promotable && !line.hasOption("clone")) {
      Element primitive = resource.primitive(parameters, meta, false);
      return line.hasOption("group")
          ? Element.of("group", "id", line.getOptionValue("group")).plus(primitive)
          : primitive;
    }
    if (promotable) {
      if (!resource.metadata().hasAction("promote")) {
        throw AdminException.usage(resource.agent() + " cannot promote", "Use --clone instead.");
      }
      meta.put("promotable", "true");
      meta.putIfAbsent("notify", Boolean.toString(resource.metadata().hasAction("notify")));
    }
    return NewResource.withSet(
            Element.of("clone", "id", resource.id() + "-clone"), "meta_attributes", meta)
        .plus(resource.primitive(parameters, ImmutableMap.of(), promotable));
  }

  private static void add(Context context, NewResource resource, Element element)
      throws AdminException {
    CibAccess access = context.cib();
    Element cib = access.query("");
    if (CibFragments.resource(cib, resource.id()).isPresent()) {
      throw new AdminException(
          Kind.EXISTS,
          "the resource '" + resource.id() + "' exists already",
          "Choose another name.");
    }
    boolean joins =
        element.is("group")
            && CibFragments.resource(cib, element.id()).filter(old -> old.is("group")).isPresent();
    Element edit = joins ? Element.of("modify", "create", "true") : Element.of("create");
    access.edit(edit.with("section", "resources").plus(element));
    context.terminal().line("created " + resource.id() + " (" + resource.agent() + ")");
    // A cluster's CIB has warned of what is new. What was wrong before may stop this resource, too.
    List<String> now = ChangeWarnings.ofVerify(access.query(""));
    Set<String> shown = new HashSet<>(access.isLive() ? ChangeWarnings.ofVerify(cib) : now);
    now.stream().filter(shown::contains).forEach(context.terminal().err()::println);
  }
}
