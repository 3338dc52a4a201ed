package io.systole.admin.progress;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.base.Ascii;
import com.google.common.base.CaseFormat;
import com.google.common.collect.ImmutableList;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.cib.SavedCib;
import io.systole.cib.history.LedgerEntry;
import io.systole.cib.history.RunningOperations;
import io.systole.cib.values.Values;
import io.systole.kernel.PlainText;
import io.systole.kernel.Task;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.OperationOptionResolver;
import io.systole.xml.Element;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An operation that has been ordered and has no result yet.
 *
 * @param resource the resource's id; the instances of an anonymous clone share one id
 * @param operation the action of the agent, such as {@code migrate_to}
 * @param migration the source and target of a {@code migrate_to} or {@code migrate_from}
 * @param notification the type of a notification, such as {@code pre-promote}, if known
 * @param since the start time, by the clock of the node that has recorded it
 * @param elapsedSeconds never negative; 0 if {@code since} is not known
 * @param timeoutMillis the time after which the operation fails
 */
public record RunningOperation(
    String resource,
    String operation,
    Activity activity,
    String node,
    Optional<Migration> migration,
    Optional<String> notification,
    Optional<Instant> since,
    long elapsedSeconds,
    long timeoutMillis) {

  /** The kind of an operation, in one word. */
  public enum Activity {
    STARTING,
    STOPPING,
    PROMOTING,
    DEMOTING,
    MIGRATING,
    RELOADING,
    NOTIFYING,
    PROBING;

    /** The name for display, such as "Starting". */
    public String word() {
      return CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.UPPER_CAMEL, name());
    }

    /** Whether the operation changes the resource's role, or moves the resource to another node. */
    public boolean changesRole() {
      return this != RELOADING && this != NOTIFYING && this != PROBING;
    }

    private static Optional<Activity> of(Task task) {
      return switch (task) {
        case START -> Optional.of(STARTING);
        case STOP -> Optional.of(STOPPING);
        case PROMOTE -> Optional.of(PROMOTING);
        case DEMOTE -> Optional.of(DEMOTING);
        case MIGRATE_TO, MIGRATE_FROM -> Optional.of(MIGRATING);
        case RELOAD, RELOAD_AGENT -> Optional.of(RELOADING);
        case NOTIFY -> Optional.of(NOTIFYING);
        case MONITOR -> Optional.of(PROBING);
        default -> Optional.empty();
      };
    }
  }

  public record Migration(String source, String target) {}

  /** The operations that a CIB shows on the online nodes of its cluster, the oldest first. */
  public static ImmutableList<RunningOperation> in(Element cib, ClusterState cluster) {
    return RunningOperations.in(cib).stream()
        .sorted(Comparator.comparingLong(one -> one.details().sinceSeconds()))
        .flatMap(one -> of(one, cluster).stream())
        .collect(toImmutableList());
  }

  /** Whether the operation runs on the node, or migrates from or to the node. */
  public boolean concerns(String name) {
    return node.equals(name)
        || migration
            .filter(ends -> ends.source.equals(name) || ends.target.equals(name))
            .isPresent();
  }

  /** The operation as a sentence, such as "db is starting on node2 for 3 min of at most 10". */
  public String sentence() {
    return PlainText.line(resource) + " is " + text();
  }

  /** A phrase with elapsed time and timeout: "starting on node2 for 3 min of at most 10". */
  public String text() {
    return PlainText.line(
        Ascii.toLowerCase(activity.name())
            + notification.map(type -> " (" + type + ")").orElse("")
            + migration
                .map(ends -> " from " + ends.source + " to " + ends.target)
                .orElse(" on " + node)
            + (since.isPresent() ? " for " + times() : ""));
  }

  /** The elapsed time and the timeout, such as "12 s of at most 10 min". */
  private String times() {
    long limit = Math.ceilDiv(timeoutMillis, 1000);
    if (limit < 120 || limit % 60 != 0) {
      return elapsedSeconds + " s of at most " + limit;
    }
    return elapsedSeconds < 60
        ? elapsedSeconds + " s of at most " + limit / 60 + " min"
        : elapsedSeconds / 60 + " min of at most " + limit / 60;
  }

  private static Optional<RunningOperation> of(LedgerEntry intent, ClusterState cluster) {
    LedgerEntry.Call call = intent.call();
    Node node = cluster.node(call.node().value());
    Optional<Long> timeout = timeoutMillis(intent, cluster);
    if (node == null || !node.online() || timeout.isEmpty()) {
      return Optional.empty();
    }
    Optional<Long> since =
        Optional.of(intent.details().sinceSeconds())
            .filter(time -> time > 0 && time <= Instant.MAX.getEpochSecond());
    long now = cluster.cib().has("execution-date") ? SavedCib.now(cluster.cib()) : cluster.now();
    return Activity.of(call.task())
        .map(activity ->
            new RunningOperation(
                call.resource(),
                call.operation(),
                activity,
                node.name(),
                Optional.of(
                        new Migration(intent.meta("migrate_source"), intent.meta("migrate_target")))
                    .filter(ends -> call.migrates() && !ends.target.isEmpty()),
                Optional.of(intent.meta("notify_type"))
                    .filter(type -> call.is(Task.NOTIFY) && !type.isEmpty())
                    .map(type -> type + "-" + intent.meta("notify_operation")),
                since.map(Instant::ofEpochSecond),
                Math.max(0, now - since.orElse(now)),
                timeout.get()));
  }

  /**
   * The operation's timeout from the ledger, or else from the configuration. Empty if neither has
   * it, as when access lists hide the resource.
   */
  private static Optional<Long> timeoutMillis(LedgerEntry intent, ClusterState cluster) {
    if (!intent.details().timeout().isZero()) {
      return Optional.of(intent.details().timeout().toMillis());
    }
    return ActivePrimitives.configured(cluster, intent.call().resource())
        .map(resource ->
            new OperationOptionResolver(cluster).of(resource, intent.call().operation(), 0))
        .map(options ->
            Stream.of("timeout", "start-delay")
                .mapToLong(name -> Values.integer(options.getOrDefault(name, ""), 0))
                .sum());
  }
}
