package io.systole.admin.status;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import io.systole.admin.cib.Redaction;
import io.systole.admin.progress.RunningOperation;
import io.systole.admin.progress.WaitingAction;
import io.systole.admin.view.CibQuestion;
import io.systole.admin.view.CibWithAclUser;
import io.systole.agents.AgentResult;
import io.systole.cib.options.NvPair;
import io.systole.kernel.OcfResult;
import io.systole.kernel.PlainText;
import io.systole.kernel.Task;
import io.systole.node.secrets.AgentOutputRedactor;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.ClusterState.FailedOperation;
import io.systole.scheduler.state.HistoryEntry;
import io.systole.xml.Element;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The state of a cluster according to its CIB, ready to be shown.
 *
 * @param version the CIB's version, three numbers separated by dots
 * @param resources the resources, in the order of the configuration
 * @param failures the failed operations, sorted by node
 * @param deviceTests the last tests of all fence devices, in the order of the configuration
 */
public record ClusterStatus(
    String version,
    boolean quorate,
    boolean maintenanceMode,
    Optional<String> dc,
    ImmutableSortedMap<String, Node> nodes,
    ImmutableList<Resource> resources,
    ImmutableList<Failure> failures,
    ImmutableList<FenceDeviceTest> deviceTests) {

  /** The condition of a node, in one word. */
  public enum Condition {
    ONLINE("online"),
    STANDBY("standby"),
    MAINTENANCE("maintenance"),
    PENDING("pending"),
    UNCLEAN("UNCLEAN"),
    OFFLINE("OFFLINE"),
    /** Access lists hide the node's state. */
    UNKNOWN("unknown");

    private final String word;

    Condition(String word) {
      this.word = word;
    }

    public String word() {
      return word;
    }
  }

  /**
   * A node.
   *
   * @param online whether the node is a member, even an unclean one
   * @param heldBack how often the node was fenced; present only if that has put the node in standby
   * @param fault why the node counts as sick
   */
  public record Node(
      String id,
      String name,
      Condition condition,
      boolean online,
      Optional<String> heldBack,
      Optional<String> fault) {}

  /**
   * A resource with its members.
   *
   * @param kind {@code primitive}, {@code group}, {@code clone} or {@code bundle}
   * @param agent such as {@code ocf:systole:Dummy}; empty for all but primitives
   * @param active the role on each node where the resource is active; for a bundle the nodes of its
   *     containers; empty for groups and clones
   * @param uncleanOn the lost nodes on which the resource may still run, as they are not fenced yet
   * @param underWay the running operations of the resource or its containers. A role appears in
   *     {@code active} only after the operation that leads to it has ended
   * @param wanted the role that the meta-attribute {@code target-role} asks for, if any
   * @param stateHidden whether access lists hide where the resource is active
   */
  public record Resource(
      String id,
      String kind,
      String agent,
      ImmutableSortedMap<String, Role> active,
      ImmutableList<String> uncleanOn,
      ImmutableList<RunningOperation> underWay,
      Optional<String> wanted,
      ImmutableList<Resource> children,
      boolean stateHidden) {

    /**
     * Maps each node to the resource's state there, such as "Started". The map is empty for a
     * stopped resource.
     */
    public ImmutableSortedMap<String, String> states() {
      TreeMap<String, String> states = new TreeMap<>(Maps.transformValues(active, Role::word));
      for (RunningOperation one : underWay) {
        if (one.activity().changesRole() && active.get(one.node()) != Role.FAILED) {
          states.replaceAll((node, word) -> one.concerns(node) ? one.activity().word() : word);
          states.put(one.node(), one.activity().word());
        }
      }
      uncleanOn.forEach(node -> states.put(node, Condition.UNCLEAN.word()));
      return ImmutableSortedMap.copyOfSorted(states);
    }

    Stream<Resource> all() {
      return Stream.concat(Stream.of(this), children.stream().flatMap(Resource::all));
    }

    /** The primitives among this resource and its descendants. */
    public ImmutableList<Resource> primitives() {
      if (kind.equals("primitive")) {
        return ImmutableList.of(this);
      }
      return children.stream()
          .flatMap(child -> child.primitives().stream())
          .collect(ImmutableList.toImmutableList());
    }
  }

  public enum Role {
    STARTED("Started"),
    PROMOTED("Promoted"),
    UNPROMOTED("Unpromoted"),
    FAILED("FAILED");

    private final String word;

    Role(String word) {
      this.word = word;
    }

    public String word() {
      return word;
    }
  }

  /**
   * An operation that failed.
   *
   * @param intervalMillis the interval of a recurring operation, else 0
   * @param time when the result was recorded, if the history has that
   * @param returnCode the agent's exit code
   * @param result the exit code in words, or why the agent returned none
   * @param reason the agent's exit reason, or the empty string
   */
  public record Failure(
      String resource,
      String operation,
      long intervalMillis,
      String node,
      Optional<Instant> time,
      int returnCode,
      String result,
      String reason) {

    /** A function that converts the scheduler's failed operations, masking secrets in reasons. */
    public static Function<FailedOperation, Failure> reader(ClusterState cluster) {
      Supplier<Redaction> secrets =
          Suppliers.memoize(() -> {
            Redaction all = new Redaction(_ -> false);
            cluster.cib().child("configuration").ifPresent(all::learnAll);
            return all;
          });
      return failed -> of(failed, secrets);
    }

    private static Failure of(FailedOperation failed, Supplier<Redaction> secrets) {
      HistoryEntry entry = failed.entry();
      int code = entry.rc() < 0 ? OcfResult.ERROR : entry.rc();
      return new Failure(
          StatusSummary.name(failed.resource()),
          entry.operation(),
          entry.intervalMillis(),
          failed.node().name(),
          Optional.of(entry.changed()).filter(seconds -> seconds > 0).map(Instant::ofEpochSecond),
          code,
          AgentResult.describe(entry.status(), code),
          reason(failed, secrets));
    }

    /**
     * The exit reason with secrets masked. Systole's executor has already masked them, but a
     * history that Pacemaker wrote may still contain them.
     */
    private static String reason(FailedOperation failed, Supplier<Redaction> secrets) {
      String reason = failed.entry().xml().attribute("exit-reason", "");
      if (reason.isEmpty()) {
        return reason;
      }
      Map<String, String> parameters = new TreeMap<>();
      failed
          .resource()
          .xml()
          .descendants()
          .filter(one -> one.is(NvPair.TAG))
          .forEach(pair -> parameters.put(pair.attribute("name", ""), pair.attribute("value", "")));
      return secrets.get().of(AgentOutputRedactor.of(parameters, parameters).hiddenIn(reason));
    }

    /** The failed operation as a noun, such as "probe". */
    public String noun() {
      return switch (Task.of(operation)) {
        case MONITOR -> intervalMillis == 0 ? "probe" : "monitor";
        case MIGRATE_FROM -> "migration";
        default -> WaitingAction.noun(operation);
      };
    }

    /** The failure in a short phrase, such as "start failed on node2 (disk quota exceeded)". */
    public String words() {
      return noun() + " failed on " + node + " (" + (reason.isEmpty() ? result : reason) + ")";
    }

    /** The failure as one line of readable text. */
    public String text() {
      return PlainText.line(
          String.format(
              Locale.ROOT,
              "%s %s on %s returned %d (%s)%s",
              resource,
              operation,
              node,
              returnCode,
              result,
              reason.isEmpty() ? "" : ": " + reason));
    }
  }

  public boolean online(String name) {
    Node node = nodes.get(name);
    return node != null && node.online();
  }

  /** The resource with this id, even inside a group, clone or bundle. */
  public Optional<Resource> resource(String id) {
    return resources.stream().flatMap(Resource::all).filter(r -> r.id().equals(id)).findFirst();
  }

  public static ImmutableList<FenceDeviceTest> deviceTests(ClusterState cluster) {
    return StatusSummary.deviceTests(cluster);
  }

  public static ClusterStatus of(Element cib) {
    return of(cib, Instant.now().getEpochSecond());
  }

  public static ClusterStatus of(Element cib, long nowEpochSeconds) {
    return new StatusSummary(cib, nowEpochSeconds).read();
  }

  /** Asks for the status of nodes and resources, without the rest of a status report. */
  public record Summary() implements CibQuestion<ClusterStatus> {
    @Override
    public Class<ClusterStatus> result() {
      return ClusterStatus.class;
    }

    @Override
    public ClusterStatus answer(CibWithAclUser view) {
      return new StatusFilter(view.visibility()).status(ClusterStatus.of(view.whole()));
    }
  }
}
