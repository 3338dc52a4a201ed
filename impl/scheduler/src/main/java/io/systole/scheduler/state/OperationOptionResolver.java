package io.systole.scheduler.state;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import io.systole.cib.options.AttributeSets;
import io.systole.cib.options.FailurePolicy;
import io.systole.cib.options.OperationOption;
import io.systole.cib.options.OptionValues;
import io.systole.cib.options.SetKind;
import io.systole.cib.resources.OperationOptions;
import io.systole.cib.rules.Dates;
import io.systole.cib.rules.RuleInput;
import io.systole.cib.values.Values;
import io.systole.kernel.Task;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Resolves the options of an operation from all their sources. */
public final class OperationOptionResolver {

  private static final long STANDARD_TIMEOUT =
      OptionValues.NONE.duration(OperationOption.TIMEOUT).toMillis();

  private final AttributeSets sets;
  private final long now;
  private final Options options;
  private final Optional<Element> defaults;

  public OperationOptionResolver(ClusterState cluster) {
    this(
        cluster.sets, cluster.now, cluster.options, cluster.cib.at("configuration", "op_defaults"));
  }

  OperationOptionResolver(ClusterReader reader) {
    this(reader.sets, reader.now, reader.options, reader.configuration.child("op_defaults"));
  }

  private OperationOptionResolver(
      AttributeSets sets, long now, Options options, Optional<Element> defaults) {
    this.sets = sets;
    this.now = now;
    this.options = options;
    this.defaults = defaults;
  }

  /** The operation that a resource configures for a task, or null. */
  public static @Nullable Operation find(
      Resource resource, String task, long interval, boolean disabledToo) {
    for (Operation operation : resource.operations) {
      if (operation.is(task, interval) && (disabledToo || operation.enabled())) {
        return operation;
      }
    }
    if (Task.of(task) == Task.MIGRATE_TO || Task.of(task) == Task.MIGRATE_FROM) {
      return find(resource, "migrate", 0, disabledToo);
    }
    return null;
  }

  /** The options of an operation. All durations are in milliseconds. */
  public ImmutableMap<String, String> of(Resource resource, String task, long interval) {
    ParsedResourceDefinition.Task known = resource.definition.task(task, interval);
    if (known.options == null) {
      known.options = ImmutableMap.copyOf(read(resource, task, interval));
    }
    return known.options;
  }

  private Map<String, String> read(Resource resource, String task, long interval) {
    Operation configured = find(resource, task, interval, true);
    RuleInput input = input(resource, task, interval);
    Map<String, String> meta =
        configured == null
            ? new LinkedHashMap<>()
            : OperationOptions.own(sets, configured.xml().without("id"), input);
    if (Task.of(task) == Task.MONITOR && interval == 0 && !meta.containsKey("timeout")) {
      Operation model = mostFrequentMonitor(resource);
      if (model != null) {
        timeoutOf(model, input).ifPresent(t -> meta.put("timeout", t));
      }
    }
    FailurePolicy.addDefaults(
        task, meta, () -> defaults.ifPresent(d -> sets.read(d, SetKind.OPTIONS, input, meta)));
    if (interval > 0) {
      meta.put("interval", Long.toString(interval));
    } else {
      meta.remove("interval");
    }
    meta.put("timeout", Long.toString(timeout(resource, task, meta)));
    delay(meta, interval);
    if (onFailIsNonsense(meta, resource, task, interval)) {
      meta.remove("on-fail");
    }
    if (Task.of(task) == Task.DEMOTE && !meta.containsKey("on-fail")) {
      onFailOfPromotedMonitor(resource).ifPresent(value -> meta.put("on-fail", value));
    }
    return meta;
  }

  /**
   * A demotion's default {@code on-fail} is that of the promoted role's monitor (Pacemaker
   * Explained, "Operation Properties"). The value {@code ignore} is not inherited, because ignoring
   * a failed demotion lets another instance be promoted. The administrator must set it explicitly.
   */
  private static Optional<String> onFailOfPromotedMonitor(Resource resource) {
    return resource.operations.stream()
        .filter(op -> op.enabled() && Task.of(op.name()) == Task.MONITOR && op.intervalMillis() > 0)
        .filter(op -> isPromoted(op.xml().attribute("role", "")))
        .flatMap(op -> op.xml().attribute("on-fail").stream())
        .filter(value -> !value.matches("(?i)demote|ignore|nothing"))
        .reduce((_, later) -> later);
  }

  private static boolean isPromoted(String role) {
    return Role.parse(role).filter(Role.PROMOTED::equals).isPresent();
  }

  private Optional<String> timeoutOf(Operation operation, RuleInput input) {
    return Optional.ofNullable(OperationOptions.own(sets, operation.xml(), input).get("timeout"));
  }

  private static @Nullable Operation mostFrequentMonitor(Resource resource) {
    Operation found = null;
    for (Operation operation : resource.operations) {
      boolean candidate =
          operation.enabled()
              && Task.of(operation.name()) == Task.MONITOR
              && operation.intervalMillis() > 0;
      if (candidate && (found == null || operation.intervalMillis() < found.intervalMillis())) {
        found = operation;
      }
    }
    return found;
  }

  private long timeout(Resource resource, String task, Map<String, String> meta) {
    if (resource.isFenceDevice()
        && (Task.of(task) == Task.MONITOR || Task.of(task) == Task.START)) {
      String own = Parameters.of(sets, now, resource, null).get("pcmk_monitor_timeout");
      if (own != null) {
        return Values.millis(own).orElse(STANDARD_TIMEOUT);
      }
    }
    long millis = OptionValues.of(meta).duration(OperationOption.TIMEOUT).toMillis();
    return millis <= 0 ? STANDARD_TIMEOUT : millis;
  }

  /** Converts {@code start-delay} to milliseconds, or derives it from {@code interval-origin}. */
  private void delay(Map<String, String> meta, long interval) {
    String delay = meta.get("start-delay");
    if (delay != null) {
      meta.put("start-delay", Long.toString(Math.max(0, Values.millis(delay).orElse(0))));
      return;
    }
    String origin = meta.get("interval-origin");
    OptionalLong from = origin == null ? OptionalLong.empty() : Dates.parse(origin, 0, sets.zone());
    if (from.isPresent() && interval > 0) {
      long seconds = interval / 1000;
      long since = Math.floorMod(now - from.getAsLong(), Math.max(1, seconds));
      long wait = since == 0 ? 0 : seconds - since;
      meta.put("start-delay", Long.toString(wait * 1000));
      meta.remove("interval-origin");
    }
  }

  private static boolean onFailIsNonsense(
      Map<String, String> meta, Resource resource, String task, long interval) {
    String value = meta.getOrDefault("on-fail", "").toLowerCase(Locale.ROOT);
    boolean demote = value.equals("demote");
    boolean promotes = Task.of(task) == Task.PROMOTE;
    boolean watchesPromoted =
        Task.of(task) == Task.MONITOR && interval > 0 && isPromoted(meta.getOrDefault("role", ""));
    boolean needsAStop = value.equals("stop") || value.equals("standby");
    return (demote && !promotes && !watchesPromoted)
        || (Task.of(task) == Task.STOP && needsAStop && resource.isPrimitive());
  }

  /** The policy for an operation's failures. For a connection, only {@code on-fail} is used. */
  public FailurePolicy policy(Resource resource, String task, long interval) {
    Map<String, String> meta = of(resource, task, interval);
    return new FailurePolicy(
        task,
        interval,
        OptionValues.of(resource.isConnection ? Maps.filterKeys(meta, "on-fail"::equals) : meta));
  }

  /**
   * Whether the administrator has paused a recurring operation. Two kinds of monitor ignore a
   * pause. A connection's monitor must report the connection's loss. A monitor for the role Stopped
   * must detect a resource that also runs on a second node (promise 1).
   */
  public boolean isPaused(Resource resource, Operation operation) {
    if (operation.intervalMillis() == 0 || !operation.enabled() || resource.isConnection) {
      return false;
    }
    boolean paused = resource.definition.pausedUntil > now || !isEnabled(resource, operation);
    return paused && Role.parse(operation.xml().attribute("role", "")).orElse(null) != Role.STOPPED;
  }

  /** Whether an operation is enabled. A meta-attribute can disable any {@code <op>}. */
  private boolean isEnabled(Resource resource, Operation operation) {
    ParsedResourceDefinition.Task known =
        resource.definition.task(operation.name(), operation.intervalMillis());
    if (known.enabled == null) {
      RuleInput input = input(resource, operation.name(), operation.intervalMillis());
      Map<String, String> meta = new LinkedHashMap<>();
      sets.read(operation.xml(), SetKind.OPTIONS, input, meta);
      defaults
          .filter(_ -> !operation.xml().has("enabled"))
          .ifPresent(all -> sets.read(all, SetKind.OPTIONS, input, meta));
      known.enabled = OptionValues.of(meta).flag(OperationOption.ENABLED);
    }
    return known.enabled;
  }

  private RuleInput input(Resource resource, String task, long interval) {
    return sets.at(now)
        .withResource(resource.agent())
        .withOperation(new RuleInput.Operation(task, interval));
  }

  /**
   * Returns the response to a failure of the operation.
   *
   * @param counted the operation's fail count on the node
   */
  public OnFail onFail(Resource resource, String task, long interval, int counted) {
    FailurePolicy policy = policy(resource, task, interval);
    String value = policy.onFail(counted);
    // A failed connection means a lost remote node, unless only its start or probe failed.
    boolean losesNode =
        resource.isConnection
            && resource.container == null
            && Task.of(task) != Task.START
            && !(Task.of(task) == Task.MONITOR && interval == 0);
    if (losesNode && !resource.status.managed) {
      return OnFail.STOP;
    }
    OnFail otherwise = losesNode ? OnFail.RESET_REMOTE : byDefault(resource, task);
    return switch (value) {
      case "block" -> OnFail.BLOCK;
      case "fence" ->
          options.fencing()
              ? OnFail.FENCE
              : policy.isLimited() && Task.of(task) == Task.STOP ? OnFail.BLOCK : OnFail.STOP;
      case "standby" -> OnFail.STANDBY;
      case "ignore", "nothing" -> OnFail.IGNORE;
      case "migrate" -> OnFail.BAN;
      case "stop" -> OnFail.STOP;
      case "restart" -> OnFail.RESTART;
      case "demote" -> OnFail.DEMOTE;
      default -> otherwise;
    };
  }

  private OnFail byDefault(Resource resource, String task) {
    if (resource.container != null) {
      // A resource that failed in a container is restarted in a new container.
      return OnFail.RESTART_CONTAINER;
    }
    if (Task.of(task) == Task.STOP) {
      return options.fencing() ? OnFail.FENCE : OnFail.BLOCK;
    }
    return OnFail.RESTART;
  }
}
