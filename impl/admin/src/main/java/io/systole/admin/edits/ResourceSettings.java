package io.systole.admin.edits;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.agents.AgentDefaults;
import io.systole.admin.cib.NameValueArguments;
import io.systole.agents.AgentMetadata;
import io.systole.cib.options.OptionScope;
import io.systole.cib.options.SetKind;
import io.systole.cib.values.Values;
import io.systole.xml.Element;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The settings that a resource is created with, or those that an update changes. */
public record ResourceSettings(
    ImmutableMap<String, String> parameters,
    ImmutableMap<String, String> meta,
    ImmutableMap<String, String> utilization,
    ImmutableList<OperationSettings> operations) {

  public static ResourceSettings of(Element resource) {
    return new ResourceSettings(
        NameValueArguments.of(resource, SetKind.PARAMETERS),
        NameValueArguments.of(resource, SetKind.OPTIONS),
        NameValueArguments.of(resource, SetKind.UTILIZATION),
        OperationSettings.all(resource).stream()
            .map(OperationSettings::of)
            .collect(ImmutableList.toImmutableList()));
  }

  public boolean isEmpty() {
    return parameters.isEmpty() && meta.isEmpty() && utilization.isEmpty() && operations.isEmpty();
  }

  /** Whether these settings can be written as a command line and parsed again unchanged. */
  public boolean survivesAsWords() {
    return Stream.of(parameters, meta, utilization)
            .flatMap(pairs -> pairs.keySet().stream())
            .noneMatch(name -> name.contains("="))
        && operations.stream()
            .flatMap(one -> one.values().values().stream())
            .noneMatch(value -> value.contains(" "));
  }

  /** Checks names and values. Without an agent, any parameter passes. */
  void check(Optional<AgentDefaults> agent) throws AdminException {
    UnicodeLookalikes.refuse(parameters);
    UnicodeLookalikes.refuse(meta);
    OptionValidator.requirePlausible(OptionScope.RESOURCE, meta);
    for (OperationSettings operation : operations) {
      operation.check(agent.map(AgentDefaults::metadata));
    }
    for (Map.Entry<String, String> use : utilization.entrySet()) {
      if (!use.getValue().isEmpty() && Values.strictNumber(use.getValue()).isEmpty()) {
        throw new AdminException(
            Kind.INVALID_PARAMETER,
            "'" + use.getValue() + "' is no amount of " + use.getKey(),
            "Write a whole number.");
      }
    }
    if (agent.isPresent()) {
      checkParameters(agent.get());
    }
  }

  private void checkParameters(AgentDefaults agent) throws AdminException {
    for (String name : Maps.filterValues(parameters, value -> !value.isEmpty()).keySet()) {
      if (!agent.knows(name)) {
        throw AdminException.noSuch(
            "parameter",
            name,
            agent.metadata().parameters().stream().map(AgentMetadata.Parameter::name).toList());
      }
    }
    IpParameterValidator.check(agent, parameters);
    if (agent.agent().isFenceDevice()) {
      OptionValidator.requireKnown(
          OptionScope.FENCING, Maps.filterKeys(parameters, name -> name.startsWith("pcmk_")));
    }
  }

  CommandLineBuilder appendTo(CommandLineBuilder words) {
    return words
        .pairs("", parameters)
        .pairs("--meta", meta)
        .pairs("--utilization", utilization)
        .values("--op", operations);
  }
}
