package io.systole.tools.pacemaker.resource;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.primitives.Ints;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.agents.AgentCall;
import io.systole.agents.AgentResult;
import io.systole.agents.AgentRunner;
import io.systole.agents.Command;
import io.systole.cib.Cib;
import io.systole.cib.values.Values;
import io.systole.kernel.AgentName;
import io.systole.kernel.Task;
import io.systole.node.secrets.AgentOutputRedactor;
import io.systole.node.secrets.Secrets;
import io.systole.protocol.executor.OperationOrder;
import io.systole.scheduler.display.ResultDisplayTexts;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.OperationOptionResolver;
import io.systole.scheduler.state.Parameters;
import io.systole.scheduler.state.Resource;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.ToolException;
import io.systole.tools.pacemaker.CibErrorMessages;
import io.systole.tools.pacemaker.PacemakerOptions;
import io.systole.tools.pacemaker.TargetNodeResolver;
import io.systole.tools.pacemaker.TextOrXmlOutput;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/**
 * {@code crm_resource --validate} and {@code --force-...}: runs an agent locally, bypassing the
 * cluster.
 */
final class DirectAgentRun {

  private static final String PARAMETER = "OCF_RESKEY_";
  private static final Duration TIMEOUT = Duration.ofMillis(OperationOrder.DEFAULT_TIMEOUT_MILLIS);

  private static final String LEVEL = "OCF_CHECK_LEVEL";

  /** The limit for an agent's output. It is large, because a traced database start prints much. */
  private static final int KEPT_TRACE_BYTES = 8 << 20;

  private DirectAgentRun() {}

  static Options commands() {
    return new PacemakerOptions()
        .optional(
            "",
            "validate",
            "",
            "Have the agent check the parameters. NAME=VALUE overrides one. --validate=LEVEL sets"
                + " its OCF_CHECK_LEVEL, also for the next options.")
        .optional("", "force-check", "", "Monitor the resource here, without the cluster.")
        .optional("", "force-start", "", "Start it so.")
        .optional("", "force-stop", "", "Stop it so.")
        .optional("", "force-promote", "", "Promote it so.")
        .optional("", "force-demote", "", "Demote it so.")
        .get();
  }

  static ExitCode run(Context context, CommandLine line, String what, TextOrXmlOutput answer)
      throws AdminException {
    String action =
        switch (what) {
          case "validate" -> "validate-all";
          case "force-check" -> "monitor";
          default -> what.substring("force-".length());
        };
    AgentCall known =
        line.hasOption("resource")
            ? configured(CrmResourceInvocation.read(context, line, answer), action)
            : described(line, action);
    Duration timeout = ResourceTool.timeout(line).orElse(known.limits().timeout());
    Map<String, String> parameters = new TreeMap<>();
    System.getenv()
        .forEach((name, value) -> {
          if (name.startsWith(PARAMETER)) {
            parameters.put(name.substring(PARAMETER.length()), value);
          }
        });
    parameters.putAll(known.parameters());
    parameters.put("CRM_meta_timeout", Long.toString(timeout.toMillis()));
    parameters.put("crm_feature_set", Cib.empty().root().attribute("crm_feature_set", ""));
    parameters.putAll(overrides(line, what));
    ImmutableSortedMap<String, String> given = ImmutableSortedMap.copyOf(parameters);
    if (line.hasOption("resource")) {
      given = revealed(context, known.resource(), given);
    }
    AgentResult result =
        AgentOutputRedactor.of(parameters, given)
            .hiddenInAll(
                new AgentRunner(context.agents().with(variables(context, line, what)))
                    .run(
                        new AgentCall(
                            known.agent(),
                            known.resource(),
                            action,
                            given,
                            new Command.Limits(timeout, KEPT_TRACE_BYTES),
                            "")));
    answer.note(
        lenientFormat(
            "Operation %s%s (%s) returned %s (%s%s)",
            what,
            line.hasOption("resource") ? " for " + known.resource() : "",
            known.agent(),
            result.exitCode(),
            // Print the result in lower case like Pacemaker 2. Scripts that call "pcs resource
            // debug-..." expect that.
            what.startsWith("force-")
                ? Ascii.toLowerCase(ResultDisplayTexts.ofExit(result.exitCode()))
                : ResultDisplayTexts.ofExit(result.exitCode()),
            result.reason().isEmpty() ? "" : ": " + result.reason()));
    (result.output().text() + result.errors().text()).lines().forEach(answer::note);
    answer.add(xml(line, what, known.agent(), result));
    ExitCode code = ExitCode.of(result.exitCode());
    return code == ExitCode.OK
        ? answer.end(code)
        : answer.fail(code, CibErrorMessages.OPERATION + code.description());
  }

  private static Map<String, String> variables(Context context, CommandLine line, String what)
      throws AdminException {
    Map<String, String> variables = new TreeMap<>();
    variables.put("OCF_TRACE_FILE", "/dev/stderr");
    for (String name : List.of(LEVEL, "OCF_TRACE_RA", "OCF_TRACE_FILE")) {
      if (!context.environment(name).isEmpty()) {
        variables.put(name, context.environment(name));
      }
    }
    long verbosity =
        Arrays.stream(line.getOptions()).filter(one -> "verbose".equals(one.getLongOpt())).count();
    if (verbosity > 0) {
      variables.put("HA_debug", "1");
      variables.put("PCMK_debug", "1");
    }
    if (verbosity > 1) {
      variables.put("OCF_TRACE_RA", "1");
    }
    String level = line.getOptionValue(what);
    if (level != null && !level.contains("=")) {
      Integer number = Ints.tryParse(level);
      if (number == null) {
        throw AdminException.usage(
            "Invalid check level setting: " + level, "Give a number, as in --" + what + "=10.");
      }
      variables.put(LEVEL, Integer.toString(Math.max(0, number)));
    }
    return variables;
  }

  /**
   * Reads the NAME=VALUE arguments. The parser takes a=1 in "--validate a=1" as the value of the
   * option, so that value is included.
   */
  private static Map<String, String> overrides(CommandLine line, String what)
      throws AdminException {
    return pairs(
        Stream.concat(
                Stream.ofNullable(line.getOptionValue(what)).filter(word -> word.contains("=")),
                line.getArgList().stream())
            .toList());
  }

  static AgentName agent(Resource primitive) {
    return new AgentName(
        primitive.standard(),
        primitive.xml().attribute("provider", ""),
        primitive.xml().attribute("type", ""));
  }

  static Map<String, String> pairs(List<String> words) throws AdminException {
    Map<String, String> pairs = new LinkedHashMap<>();
    for (String word : words) {
      int sign = word.indexOf('=');
      if (sign < 1) {
        throw AdminException.usage("'" + word + "' is no parameter", "Write it as NAME=VALUE.");
      }
      pairs.put(word.substring(0, sign), word.substring(sign + 1));
    }
    return pairs;
  }

  private static AgentCall described(CommandLine line, String action) throws AdminException {
    AgentName agent =
        new AgentName(
            PacemakerOptions.needed(line, "class"),
            line.getOptionValue("provider", ""),
            PacemakerOptions.needed(line, "agent"));
    List<String> options =
        line.hasOption("option")
            ? Arrays.asList(line.getOptionValues("option"))
            : ImmutableList.of();
    return AgentCall.of(agent, "test", action, ImmutableSortedMap.copyOf(pairs(options)), TIMEOUT);
  }

  private static AgentCall configured(CrmResourceInvocation request, String action)
      throws AdminException {
    List<Resource> primitives = request.primitives();
    if (primitives.stream().map(Resource::configId).distinct().count() != 1) {
      throw new ToolException(
          ExitCode.UNIMPLEMENTED,
          request.resource().id() + " has no single agent",
          "Name one of its primitives.");
    }
    Resource resource = primitives.getFirst();
    String id = resource.uniqueInstance() ? resource.id() : resource.configId();
    List<Node> places = request.places(Task.of(action) == Task.PROMOTE);
    if (Task.of(action).bringsUp() && !places.isEmpty() && !request.has("force")) {
      throw new AdminException(
          Kind.UNSAFE,
          "It is not safe to "
              + action
              + " "
              + id
              + " here: the cluster has it on "
              + places.getFirst().name(),
          "Stop it first, or add --force.");
    }
    boolean live = !CrmResourceInvocation.isOfFile(request.context(), request.line());
    Node node =
        request
            .node()
            .orElse(
                live
                    ? request.cluster().node(TargetNodeResolver.orNamed(request.context(), ""))
                    : null);
    Map<String, String> parameters =
        new TreeMap<>(Parameters.of(request.cluster(), resource, node));
    resource
        .meta()
        .forEach((name, value) -> parameters.put("CRM_meta_" + name.replace('-', '_'), value));
    Duration timeout =
        Values.millis(
                new OperationOptionResolver(request.cluster())
                        .of(resource, action, 0)
                        .getOrDefault("timeout", "")
                    + "ms")
            .stream()
            .filter(millis -> millis > 0)
            .mapToObj(Duration::ofMillis)
            .findFirst()
            .orElse(TIMEOUT);
    return AgentCall.of(
        agent(resource), id, action, ImmutableSortedMap.copyOf(parameters), timeout);
  }

  private static ImmutableSortedMap<String, String> revealed(
      Context context, String resource, ImmutableSortedMap<String, String> parameters)
      throws AdminException {
    try {
      return parameters.containsValue(Secrets.ELSEWHERE)
          ? Secrets.of(context.configuration()).reveal(resource, parameters)
          : parameters;
    } catch (Secrets.SecretException e) {
      throw new ToolException(
          ExitCode.NOT_CONFIGURED,
          String.valueOf(e.getMessage()),
          "Run it as root, after cibsecret sync.");
    }
  }

  private static Element xml(CommandLine line, String what, AgentName agent, AgentResult result)
      throws AdminException {
    Element.Builder overrides = Element.builder("overrides");
    overrides(line, what)
        .forEach(
            (name, value) -> overrides.child(Element.of("override", "name", name, "value", value)));
    Element.Builder action =
        Element.builder("resource-agent-action")
            .attributes("action", what, "class", agent.standard(), "type", agent.type())
            .attribute("rsc", Optional.ofNullable(line.getOptionValue("resource")))
            .attribute("provider", Optional.of(agent.provider()).filter(name -> !name.isEmpty()))
            .child(overrides.build())
            .child(
                Element.builder("agent-status")
                    .attribute("code", result.exitCode())
                    .attribute("message", ResultDisplayTexts.ofExit(result.exitCode()))
                    .attribute("execution_code", result.status().code())
                    .attribute(
                        "execution_message", ResultDisplayTexts.ofStatus(result.status().code()))
                    .attribute(
                        "reason", Optional.of(result.reason()).filter(reason -> !reason.isEmpty()))
                    .build());
    List<Element> output =
        Stream.of(
                output("stdout", result.output().text()), output("stderr", result.errors().text()))
            .filter(stream -> !stream.text().isEmpty())
            .toList();
    if (!output.isEmpty()) {
      action.child(
          Element.builder("command").attribute("code", result.exitCode()).children(output).build());
    }
    return action.build();
  }

  private static Element output(String source, String text) {
    return Element.builder("output").attribute("source", source).text(text).build();
  }
}
