package io.systole.tools.pacemaker.fencing;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.admin.AdminException;
import io.systole.agents.AgentException;
import io.systole.agents.AgentResult;
import io.systole.agents.FenceAction;
import io.systole.agents.FenceAgents;
import io.systole.agents.FenceCall;
import io.systole.agents.FenceDevice;
import io.systole.node.secrets.Secrets;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.pacemaker.fencing.StonithResultWriter.Kind;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/** The fence agents that are installed on this node. They can be used without a cluster. */
final class FencingAgents {

  private static final Kind INSTALLED =
      new Kind("Installed fence devices", "fence device", "fence devices");

  private final Context context;
  private final FenceAgents agents;
  private final StonithResultWriter output;

  private FencingAgents(Context context, FenceAgents agents, StonithResultWriter output) {
    this.context = context;
    this.agents = agents;
    this.output = output;
  }

  static FencingAgents of(Context context, StonithResultWriter output) throws AdminException {
    return new FencingAgents(context, new FenceAgents(context.agents()), output);
  }

  void list() throws AdminException {
    try {
      output.list(INSTALLED, agents.installed().asList());
    } catch (AgentException e) {
      throw new AdminException(AdminException.Kind.UNAVAILABLE, String.valueOf(e.getMessage()), "");
    }
  }

  void metadata(String agent) throws AdminException {
    try {
      String metadata = agents.description(agent);
      if (output.xml()) {
        output.content(Element.builder("metadata").text(metadata).build());
      } else {
        output.terminal().document(metadata);
      }
    } catch (AgentException e) {
      throw new AdminException(
          AdminException.Kind.NO_SUCH,
          Objects.toString(e.getMessage(), "the agent says nothing"),
          "See 'stonith_admin --list-installed'.");
    }
  }

  /**
   * Makes the fence agent validate the parameters of a device.
   *
   * @param device the device; secrets are looked up under its id
   * @param quiet whether to print nothing and only return the exit code
   */
  ExitCode validate(FenceDevice device, Duration timeout, boolean quiet) throws AdminException {
    ImmutableSortedMap<String, String> parameters;
    try {
      parameters =
          device.parameters().containsValue(Secrets.ELSEWHERE)
              ? Secrets.of(context.configuration()).reveal(device.id(), device.parameters())
              : device.parameters();
    } catch (Secrets.SecretException e) {
      throw new AdminException(
          AdminException.Kind.CONFIGURATION,
          Objects.toString(e.getMessage(), "a secret is missing"),
          "See cibsecret --help.");
    }
    AgentResult result =
        agents.run(
            new FenceCall(
                new FenceDevice(device.id(), device.agent(), parameters),
                FenceAction.VALIDATE,
                Optional.empty(),
                timeout));
    ExitCode code = result.isOk() ? ExitCode.OK : ExitCode.ERROR;
    if (quiet) {
      return code;
    }
    if (output.xml()) {
      output.content(validated(device, result), code);
    } else {
      output
          .terminal()
          .line(
              "Validation of "
                  + device.agent()
                  + (result.isOk() ? " succeeded" : " failed: " + result.reason()));
      output.terminal().out().print(result.output().text());
      output.terminal().err().print(result.errors().text());
    }
    return code;
  }

  private static Element validated(FenceDevice device, AgentResult result) {
    Element.Builder command = Element.builder("command").attribute("code", result.exitCode());
    ImmutableList.of(
            output("stdout", result.output().text()), output("stderr", result.errors().text()))
        .stream()
        .filter(o -> !o.text().isEmpty())
        .forEach(command::child);
    return Element.builder("validate")
        .attribute("agent", device.agent())
        .attribute("valid", Boolean.toString(result.isOk()))
        .child(command.build())
        .build();
  }

  private static Element output(String source, String text) {
    return Element.builder("output").attribute("source", source).text(text).build();
  }
}
