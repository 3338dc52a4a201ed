package io.systole.scheduler.state;

import com.google.common.base.Splitter;
import io.systole.cib.history.ParameterDigest;
import io.systole.cib.options.AttributeSets;
import io.systole.cib.options.SetKind;
import io.systole.kernel.Task;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Compares digests to find whether parameters have changed since an operation ran. */
public final class ParameterChangeCheck {

  private final AttributeSets sets;
  private final long now;
  private final Origin origin;
  private final OperationOptionResolver metas;
  private final ContainerHost.Places places;

  /** Caches digests, because many operations and clone instances have equal parameters. */
  private final Map<Map<String, String>, String> computed = new LinkedHashMap<>();

  /** How an operation's configured parameters differ from those in its history entry. */
  public enum Change {
    SAME,
    /** The parameters of a recurring operation differ, so it only has to be rescheduled. */
    RESCHEDULED,
    /** The agent can reload all changed parameters without a restart. */
    RELOADABLE,
    RESTART
  }

  /** The parameters that an operation would be given now, and their digest. */
  record Expected(Map<String, String> parameters, String digest) {}

  /**
   * Creates a check for the resources of a cluster.
   *
   * @param places the planned nodes of containers
   */
  public ParameterChangeCheck(ClusterState cluster, ContainerHost.Places places) {
    this.places = places;
    this.sets = cluster.sets;
    this.now = cluster.now;
    this.origin = cluster.origin;
    this.metas = new OperationOptionResolver(cluster);
  }

  ParameterChangeCheck(ClusterReader reader) {
    this.places = container -> null;
    this.sets = reader.sets;
    this.now = reader.now;
    this.origin = reader.origin;
    this.metas = new OperationOptionResolver(reader);
  }

  static boolean known(HistoryEntry entry) {
    return entry.xml().has("op-digest") || entry.xml().has("op-restart-digest");
  }

  /**
   * Compares an entry of the history with the present configuration. A finished operation without a
   * digest counts as changed. A running operation without a digest counts as unchanged.
   */
  public Change compare(Resource resource, Node node, HistoryEntry entry) {
    if (entry.xml().has(HistoryEntry.PROJECTED) && !known(entry)) {
      // The operation is still running, so its parameters are unknown. Wait for its result.
      return Change.SAME;
    }
    Change change = compare(resource, node, entry, entry.operation());
    // A probe of a running resource may report the parameters with which the resource was started.
    // So the entry also counts as unchanged if it matches the configured start or migrate_from.
    return change != Change.SAME
            && entry.isProbe()
            && Stream.of(Task.START, Task.MIGRATE_FROM)
                .map(Task::word)
                .anyMatch(task -> compare(resource, node, entry, task) == Change.SAME)
        ? Change.SAME
        : change;
  }

  private Change compare(Resource resource, Node node, HistoryEntry entry, String task) {
    Expected expected = expected(resource, node, task, entry.intervalMillis());
    String restart = entry.restartDigest();
    if (!restart.isEmpty() && !digestOnce(strict(expected.parameters, entry)).equals(restart)) {
      return Change.RESTART;
    }
    if (expected.digest.equals(entry.digest())) {
      return Change.SAME;
    }
    if (entry.intervalMillis() > 0) {
      return Change.RESCHEDULED;
    }
    // A reload cannot apply parameters that are set on the operation instead of the resource.
    boolean special = !own(resource, node, task, 0).isEmpty();
    return restart.isEmpty() || special ? Change.RESTART : Change.RELOADABLE;
  }

  private Expected expected(Resource resource, Node node, String task, long interval) {
    ParsedResourceDefinition.Task known = resource.definition.task(task, interval);
    if (known.expected != null) {
      return known.expected;
    }
    Map<String, String> all = parameters(resource, node, task, interval);
    Expected expected = new Expected(all, digestOnce(all));
    Operation operation = OperationOptionResolver.find(resource, task, interval, true);
    boolean varies =
        Parameters.ruled(sets, resource)
            || (operation != null && sets.ruled(operation.xml(), SetKind.PARAMETERS))
            || ContainerHost.mayApply(resource);
    known.expected = varies ? null : expected;
    return expected;
  }

  /**
   * Compares an entry with the configuration. In a CIB from a file, passwords may be masked, so
   * their changes are ignored.
   */
  public Change compareOpenly(Resource resource, Node node, HistoryEntry entry) {
    Change change = compare(resource, node, entry);
    boolean excused =
        change != Change.SAME && origin == Origin.SAVED && onlySecretsDiffer(resource, node, entry);
    return excused ? Change.SAME : change;
  }

  private boolean onlySecretsDiffer(Resource resource, Node node, HistoryEntry entry) {
    Optional<String> digest = entry.xml().attribute("op-secure-digest");
    if (digest.isEmpty()) {
      return false;
    }
    Map<String, String> open =
        parameters(resource, node, entry.operation(), entry.intervalMillis());
    List<String> secrets =
        Splitter.on(' ')
            .omitEmptyStrings()
            .splitToList(entry.xml().attribute("op-secure-params", ""));
    return digestOnce(withoutSecrets(open, secrets, resource)).equals(digest.get());
  }

  /**
   * Returns the parameters without secrets and meta-attributes. For a fence device it also omits
   * the fencer's own parameters.
   */
  public static Map<String, String> withoutSecrets(
      Map<String, String> parameters, List<String> secrets, Resource resource) {
    Map<String, String> open = new TreeMap<>(parameters);
    open.keySet()
        .removeIf(name ->
            secrets.contains(name)
                || name.startsWith("CRM_meta_")
                || (resource.isFenceDevice() && isForFencer(name)));
    return open;
  }

  private static boolean isForFencer(String name) {
    return name.startsWith("pcmk_") || name.equals("provides") || name.equals("stonith-timeout");
  }

  /**
   * The parameters that need a restart when they change. The entry lists them in {@code
   * op-force-restart}. Without that list, all parameters need a restart.
   */
  public static Map<String, String> strict(Map<String, String> all, HistoryEntry entry) {
    Optional<String> listed = entry.xml().attribute("op-force-restart");
    if (listed.isEmpty()) {
      return all;
    }
    List<String> names = Splitter.on(' ').omitEmptyStrings().splitToList(listed.get());
    Map<String, String> strict = new TreeMap<>(all);
    strict.keySet().retainAll(names);
    return strict;
  }

  /** The parameters from which an operation's digest is computed. */
  public Map<String, String> parameters(Resource resource, Node node, String task, long interval) {
    Map<String, String> all = new TreeMap<>(Parameters.of(sets, now, resource, node));
    all.putAll(own(resource, node, task, interval));
    ContainerHost.resolve(all, resource, places);
    all.remove("pcmk_external_ip");
    all.keySet().removeIf(name -> name.startsWith("CRM_meta_"));
    if (interval > 0) {
      all.put("CRM_meta_timeout", metas.of(resource, task, interval).getOrDefault("timeout", ""));
    }
    return all;
  }

  private Map<String, String> own(Resource resource, Node node, String task, long interval) {
    Map<String, String> own = new LinkedHashMap<>();
    Operation operation = OperationOptionResolver.find(resource, task, interval, true);
    if (operation != null) {
      sets.read(operation.xml(), SetKind.PARAMETERS, sets.at(now).withNode(node.attributes), own);
    }
    return own;
  }

  private String digestOnce(Map<String, String> parameters) {
    return computed.computeIfAbsent(parameters, ParameterDigest::of);
  }
}
