package io.systole.console.pages;

import com.google.common.base.Stopwatch;
import com.google.common.base.Suppliers;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.systole.admin.AdminException;
import io.systole.admin.change.Rights;
import io.systole.admin.shell.Inquiry;
import io.systole.console.actions.ActionType;
import io.systole.console.http.Fields;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds the actions that a user may take, from their descriptions alone. An action is tried on a
 * copy with the values of its link. If these make no change, the user's rights to its object count.
 */
final class PermittedActions {
  /** A page spends no more time on trials. Its next update goes on with the rest. */
  private static final Duration BUDGET = Duration.ofSeconds(1);

  /** A link without a node is tried with this many. */
  private static final int MAX_NODES = 3;

  private static final int MAX_KEPT = 10_000;

  /** The groups of a user and the status can change without the configuration. */
  private static final Duration KEPT = Duration.ofSeconds(30);

  private static final Cache<Trial, Boolean> RECENT =
      CacheBuilder.newBuilder().maximumSize(MAX_KEPT).expireAfterWrite(KEPT).build();

  private record Trial(String user, String configuration, String action, Fields fields) {}

  private final Visit visit;
  private final Optional<Rights> rights;
  private final Supplier<String> configuration;
  private final Stopwatch spent;

  PermittedActions(Visit visit) {
    this.visit = visit;
    spent = Stopwatch.createStarted(visit.request().site().ticker());
    rights = rights(visit);
    configuration = Suppliers.memoize(visit.now()::configurationDigest);
  }

  boolean allows(ActionType type, Fields fields) {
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
        Inquiry.requireUnrestricted(visit.session());
      }
      return true;
    } catch (AdminException e) {
      return e.kind() != AdminException.Kind.NOT_ALLOWED;
    }
  }

  /** If the rights cannot be found out, all is offered. The cluster then gives the reason. */
  private static Optional<Rights> rights(Visit visit) {
    try {
      return visit.isLive() ? visit.now().rights(visit.request().user()) : Optional.empty();
    } catch (AdminException e) {
      return Optional.empty();
    }
  }

  private boolean tried(Rights own, ActionType type, Fields fields) {
    Stream<Fields> samples = Stream.of(fields);
    if (fields.optional("node").isEmpty()
        && type.fields().stream().anyMatch(one -> one.name().equals("node"))) {
      samples =
          Stream.concat(
              samples,
              visit.now().status().nodes().keySet().stream()
                  .limit(MAX_NODES)
                  .map(node -> fields.plus(Fields.of("node", node))));
    }
    boolean refused = false;
    for (Fields sample : samples.toList()) {
      Rights.Answer answer = answer(own, type, sample);
      if (answer == Rights.Answer.ALLOWED) {
        return true;
      }
      refused |= answer == Rights.Answer.REFUSED;
    }
    return !refused
        && own.mayEdit(
            Rights.Area.of(type.command()),
            fields.optional("resource").or(() -> fields.optional("constraint")));
  }

  private Rights.Answer answer(Rights own, ActionType type, Fields fields) {
    try {
      return own.to(visit.session(), type.propose(visit.request(), fields).action());
    } catch (AdminException e) {
      // The link lacks a value that its form asks for.
      return Rights.Answer.OPEN;
    }
  }
}
