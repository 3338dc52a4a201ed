package io.systole.admin.progress;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.cib.history.RefusedOrder;
import io.systole.kernel.PlainText;
import io.systole.kernel.Task;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A planned operation that cannot begin yet.
 *
 * @param waitsFor the root causes of the wait, at most {@link #MAX_CAUSES}. If A waits for B and B
 *     waits for C, only C is listed for A
 */
public record WaitingAction(
    String resource, String operation, String node, ImmutableList<Cause> waitsFor) {
  /** The most causes kept, since an action can wait for every probe of a large cluster. */
  static final int MAX_CAUSES = 8;

  private static final int MAX_NAMED = 3;

  public enum Kind {
    OPERATION,
    FENCING,
    UNFENCING,
    /** The action waits for a free slot, because too many operations run at once. */
    PLACE,
    /** The action waits for a node whose controller is missing. */
    CONTROLLER,
    /** The ledger refuses the operation, because some node may still hold the resource. */
    CLAIM,
    /** The ledger refuses a migration, because the configuration forbids the target node. */
    TARGET
  }

  /** An option that limits how many operations run at once, and its effective value. */
  public record Limit(String option, int count) {}

  /**
   * One reason why an action waits.
   *
   * @param resource present for {@link Kind#OPERATION}, {@link Kind#CLAIM} and {@link Kind#TARGET}
   * @param operation present for {@link Kind#OPERATION}
   * @param limit present for {@link Kind#PLACE}
   */
  public record Cause(
      Kind kind,
      String node,
      Optional<String> resource,
      Optional<String> operation,
      Optional<Limit> limit) {
    static Cause ofNode(Kind kind, String node) {
      return new Cause(kind, node, Optional.empty(), Optional.empty(), Optional.empty());
    }

    static Cause ofOperation(String resource, String operation, String node) {
      return new Cause(
          Kind.OPERATION, node, Optional.of(resource), Optional.of(operation), Optional.empty());
    }

    static Cause ofRefusal(RefusedOrder order, String node) {
      Kind kind = order.cause() == RefusedOrder.Cause.TARGET ? Kind.TARGET : Kind.CLAIM;
      return new Cause(
          kind, node, Optional.of(order.resource()), Optional.empty(), Optional.empty());
    }

    static Cause ofLimit(Limit limit, String node) {
      return new Cause(Kind.PLACE, node, Optional.empty(), Optional.empty(), Optional.of(limit));
    }

    private String text() {
      return switch (kind) {
        case OPERATION ->
            "the "
                + noun(operation.orElseThrow())
                + " of "
                + resource.orElseThrow()
                + " on "
                + node;
        case FENCING -> "the fencing of " + node;
        case UNFENCING -> "the unfencing of " + node;
        case PLACE ->
            "a free place ("
                + limit.orElseThrow().option()
                + " allows "
                + limit.orElseThrow().count()
                + " at once)";
        case CONTROLLER -> "the controller of " + node;
        case CLAIM -> "the end of its claim on " + node;
        case TARGET ->
            "a configuration that lets it migrate to "
                + node
                + ". The ledger has refused it. Run 'systole resource restart "
                + ActivePrimitives.configuredId(resource.orElseThrow())
                + "'";
      };
    }
  }

  /** A sentence such as "The start of web on node1 waits for the fencing of node2". */
  public String sentence() {
    return PlainText.line("The " + noun(operation) + " of " + resource + waits());
  }

  /** A phrase without the resource, such as "start on node1 waits for the fencing of node2". */
  public String text() {
    return PlainText.line(noun(operation) + waits());
  }

  private String waits() {
    return " on "
        + node
        + " waits for "
        + waitsFor.stream().limit(MAX_NAMED).map(Cause::text).collect(Collectors.joining(", "))
        + (waitsFor.size() > MAX_NAMED ? " and more" : "")
        + waitsFor.stream()
            .filter(cause -> cause.kind() == Kind.CLAIM)
            .findFirst()
            .map(WaitingAction::wayOut)
            .orElse("");
  }

  private static String wayOut(Cause claim) {
    return ". The ledger has refused it. Run 'systole resource refresh "
        + ActivePrimitives.configuredId(claim.resource().orElseThrow())
        + "', or fence "
        + claim.node();
  }

  /** Converts an order that the ledger has refused into a waiting action. */
  static WaitingAction of(RefusedOrder order) {
    return new WaitingAction(
        order.resource(),
        order.operation(),
        order.node().value(),
        order.others().stream()
            .limit(MAX_CAUSES)
            .map(node -> Cause.ofRefusal(order, node.value()))
            .collect(toImmutableList()));
  }

  /** The noun for an operation, such as "promotion" for {@code promote}. */
  public static String noun(String operation) {
    return switch (Task.of(operation)) {
      case PROMOTE -> "promotion";
      case DEMOTE -> "demotion";
      case MIGRATE_TO -> "migration";
      case MIGRATE_FROM -> "arrival";
      case RELOAD_AGENT -> "reload";
      case NOTIFY -> "notification";
      case MONITOR -> "probe";
      default -> operation;
    };
  }
}
