package io.systole.scheduler.state;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.cib.options.OptionValues;
import io.systole.cib.options.ResourceOption;
import io.systole.cib.rules.RuleInput;
import io.systole.cib.values.Score;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a resource, independent of the status. All instances of a clone share a
 * definition, and successive plans reuse it ({@link ResourceDefinitionCache}). Rarely needed parts
 * are read at first use and cached. Not thread-safe.
 */
final class ParsedResourceDefinition {

  /** The resource's element, with its template applied. */
  final Element xml;

  final Resource.Kind kind;
  final OptionValues options;
  final ImmutableList<Operation> operations;
  final RuleInput.Agent agent;
  final int priority;
  final int stickiness;
  final long failureTimeoutSeconds;

  /** When the pause of the resource's monitors ends, in seconds since 1970; 0 if not paused. */
  long pausedUntil;

  /** The members of a group, or the content of a clone. */
  ImmutableList<ParsedResourceDefinition> parts = ImmutableList.of();

  /**
   * Whether a clone is configured as unique, but treated as anonymous. This happens if the clone
   * contains a systemd or LSB service, because a node cannot run such a service twice.
   */
  boolean madeAnonymous;

  /** The parameters, if no rule makes them differ from node to node. */
  @Nullable ImmutableMap<String, String> fixedParameters;

  private final Map<ResourceOption, Boolean> flags = new EnumMap<>(ResourceOption.class);
  private final List<Task> tasks = new ArrayList<>(0);

  /** The cached settings of one task, even of one that has no {@code <op>} element. */
  static final class Task {
    private final String name;
    private final long interval;

    /** The operation's options, as cached by {@link OperationOptionResolver#of}. */
    @Nullable ImmutableMap<String, String> options;

    /** Caches whether the operation is enabled; null until first needed. */
    @Nullable Boolean enabled;

    /** Caches the operation's parameters and their digest, unless they vary by instance or node. */
    ParameterChangeCheck.@Nullable Expected expected;

    private Task(String name, long interval) {
      this.name = name;
      this.interval = interval;
    }
  }

  ParsedResourceDefinition(Element xml, OptionValues options, ImmutableList<Operation> operations) {
    this.xml = xml;
    this.kind = kind(xml);
    this.options = options;
    this.operations = operations;
    this.agent = RuleInput.Agent.of(xml);
    this.priority = score(ResourceOption.PRIORITY);
    this.stickiness = score(ResourceOption.RESOURCE_STICKINESS);
    this.failureTimeoutSeconds = options.duration(ResourceOption.FAILURE_TIMEOUT).toSeconds();
  }

  static Resource.Kind kind(Element xml) {
    return switch (xml.name()) {
      case "group" -> Resource.Kind.GROUP;
      case "clone", "master" -> Resource.Kind.CLONE;
      case "bundle" -> Resource.Kind.BUNDLE;
      default -> Resource.Kind.PRIMITIVE;
    };
  }

  boolean flag(ResourceOption option) {
    return flags.computeIfAbsent(option, options::flag);
  }

  int score(ResourceOption option) {
    return Score.clamp(options.number(option));
  }

  Task task(String name, long interval) {
    for (Task task : tasks) {
      if (task.interval == interval && task.name.equals(name)) {
        return task;
      }
    }
    tasks.add(new Task(name, interval));
    return tasks.getLast();
  }
}
