package io.systole.admin.edits;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.agents.NewResource;
import io.systole.agents.AgentMetadata;
import io.systole.cib.options.OptionScope;
import io.systole.cib.resources.SetKind;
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

  /** The settings that a resource has without a condition. */
  public static ResourceSettings of(Element resource) {
    return new ResourceSettings(
        Pairs.of(resource, SetKind.PARAMETERS),
        Pairs.of(resource, SetKind.OPTIONS),
        Pairs.of(resource, SetKind.UTILIZATION),
        OperationSettings.all(resource).stream()
            .map(OperationSettings::of)
            .collect(ImmutableList.toImmutableList()));
  }

  public boolean isEmpty() {
    return parameters.isEmpty() && meta.isEmpty() && utilization.isEmpty() && operations.isEmpty();
  }

  /** Whether a command line gives these settings again. */
  public boolean survivesAsWords() {
    return Stream.of(parameters, meta, utilization)
            .flatMap(pairs -> pairs.keySet().stream())
            .noneMatch(name -> name.contains("="))
        && operations.stream()
            .flatMap(one -> one.values().values().stream())
            .noneMatch(value -> value.contains(" "));
  }

  /** Checks names and values. Without an agent, any parameter passes. */
  void check(Optional<NewResource> agent) throws AdminException {
    OptionRules.requirePlausible(OptionScope.RESOURCE, meta);
    for (OperationSettings operation : operations) {
      operation.check(agent.map(NewResource::metadata));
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

  private void checkParameters(NewResource agent) throws AdminException {
    for (String name : Maps.filterValues(parameters, value -> !value.isEmpty()).keySet()) {
      if (!agent.knows(name)) {
        throw AdminException.noSuch(
            "parameter",
            name,
            agent.metadata().parameters().stream().map(AgentMetadata.Parameter::name).toList());
      }
    }
    for (Map.Entry<String, String> pair : parameters.entrySet()) {
      if (pair.getKey().matches("ip|ipaddr|.*_ip") && isWrongAddress(pair.getValue())) {
        throw new AdminException(
            Kind.INVALID_PARAMETER,
            "'" + pair.getValue() + "' is no IP address",
            "Each of its four numbers is at most 255. --force accepts it.");
      }
    }
    if (agent.agent().isFenceDevice()) {
      OptionRules.requireKnown(
          OptionScope.FENCING, Maps.filterKeys(parameters, name -> name.startsWith("pcmk_")));
    }
  }

  /** Four numbers are no host name either. */
  private static boolean isWrongAddress(String value) {
    return value.matches("\\d{1,9}(\\.\\d{1,9}){3}")
        && Splitter.on('.').splitToStream(value).anyMatch(part -> Integer.parseInt(part) > 255);
  }

  Words appendTo(Words words) {
    return words
        .pairs("", parameters)
        .pairs("--meta", meta)
        .pairs("--utilization", utilization)
        .values("--op", operations);
  }
}
