package io.systole.console.pages;

import com.google.common.base.Stopwatch;
import com.google.common.base.Suppliers;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.systole.admin.AdminException;
import io.systole.admin.change.ActionsDeniedByAcl;
import io.systole.admin.shell.NodeQueries;
import io.systole.console.actions.ActionType;
import io.systole.console.http.RequestFields;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds the actions that a user may take, by trying each action on a copy of the CIB. Some actions
 * change nothing there. Such an action counts as allowed if the user may edit the element that the
 * action names.
 */
final class PermittedActions {
  /**
   * The time that one page may spend on testing which actions the user may take. The remaining
   * actions count as allowed, and are tested when the page is rendered again.
   */
  private static final Duration BUDGET = Duration.ofSeconds(1);

  /** If an action's URL names no node, the user's rights are tested on up to this many nodes. */
  private static final int MAX_NODES = 3;

  private static final int MAX_KEPT = 10_000;

  /** Cached permissions expire, because the cluster's status or the user's groups may change. */
  private static final Duration KEPT = Duration.ofSeconds(30);

  private static final Cache<Trial, Boolean> RECENT =
      CacheBuilder.newBuilder().maximumSize(MAX_KEPT).expireAfterWrite(KEPT).build();

  private record Trial(String user, String configuration, String action, RequestFields fields) {}

  private final PageRequest visit;
  private final Optional<ActionsDeniedByAcl> rights;
  private final Supplier<String> configuration;
  private final Stopwatch spent;

  PermittedActions(PageRequest visit) {
    this.visit = visit;
    spent = Stopwatch.createStarted(visit.request().site().ticker());
    rights = rights(visit);
    configuration = Suppliers.memoize(visit.now()::configurationDigest);
  }

  boolean allows(ActionType type, RequestFields fields) {
    if (rights.isEmpty() || rights.get().readsOnly()) {
      return rights.isEmpty();
    }
    Trial trial = new Trial(visit.request().user(), configuration.get(), type.name(), fields);
    Boolean known = RECENT.getIfPresent(trial);
    if (known != null) {
      return known;
    }
    if (spent.elapsed().compareTo(BUDGET) > 0) {
      return true;
    }
    boolean allowed = tried(rights.get(), type, fields);
    RECENT.put(trial, allowed);
    return allowed;
  }

  /** Whether the daemons would let the user read the events of the cluster. */
  boolean readsJournals() {
    try {
      if (rights.isPresent()) {
        NodeQueries.requireUnrestricted(visit.session());
      }
      return true;
    } catch (AdminException e) {
      return e.kind() != AdminException.Kind.NOT_ALLOWED;
    }
  }

  /**
   * The user's rights; empty if they are unknown or unrestricted. With an empty result, the page
   * offers all actions, although the cluster may refuse some.
   */
  private static Optional<ActionsDeniedByAcl> rights(PageRequest visit) {
    try {
      return visit.isLive() ? visit.now().rights(visit.request().user()) : Optional.empty();
    } catch (AdminException e) {
      return Optional.empty();
    }
  }

  private boolean tried(ActionsDeniedByAcl own, ActionType type, RequestFields fields) {
    Stream<RequestFields> samples = Stream.of(fields);
    if (fields.optional("node").isEmpty()
        && type.fields().stream().anyMatch(one -> one.name().equals("node"))) {
      samples =
          Stream.concat(
              samples,
              visit.now().status().nodes().keySet().stream()
                  .limit(MAX_NODES)
                  .map(node -> fields.plus(RequestFields.of("node", node))));
    }
    boolean refused = false;
    for (RequestFields sample : samples.toList()) {
      ActionsDeniedByAcl.Answer answer = answer(own, type, sample);
      if (answer == ActionsDeniedByAcl.Answer.ALLOWED) {
        return true;
      }
      refused |= answer == ActionsDeniedByAcl.Answer.REFUSED;
    }
    return !refused
        && own.mayEdit(
            ActionsDeniedByAcl.Area.of(type.command()),
            fields.optional("resource").or(() -> fields.optional("constraint")));
  }

  private ActionsDeniedByAcl.Answer answer(
      ActionsDeniedByAcl own, ActionType type, RequestFields fields) {
    try {
      return own.to(visit.session(), type.propose(visit.request(), fields).action());
    } catch (AdminException e) {
      // The action may need a value that the user has yet to type, so the rights stay undecided.
      return ActionsDeniedByAcl.Answer.OPEN;
    }
  }
}
