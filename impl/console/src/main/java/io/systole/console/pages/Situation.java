package io.systole.console.pages;

import com.google.common.base.Suppliers;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.Session;
import io.systole.admin.access.SavedCib;
import io.systole.admin.plan.Forecast;
import io.systole.admin.secrets.Redaction;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.status.DaemonStatus;
import io.systole.admin.status.Progress;
import io.systole.admin.status.ServiceStates;
import io.systole.admin.status.StatusReport;
import io.systole.cib.history.RunningOperations;
import io.systole.cib.upgrade.EffectiveCib;
import io.systole.cib.values.Values;
import io.systole.console.web.Cluster;
import io.systole.scheduler.Origin;
import io.systole.scheduler.Plan;
import io.systole.scheduler.state.ClusterState;
import io.systole.xml.Element;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The facts that follow from one CIB, as one user sees it. Each is computed at its first use. */
final class Situation {
  /** All open pages ask for the same CIB after a change. Users with access lists have their own. */
  private static final int MAX_KEPT = 8;

  /** Rules depend on the time, so the facts of an unchanged CIB expire too. */
  private static final Duration KEPT = Duration.ofSeconds(5);

  private static final Cache<Element, Situation> RECENT =
      CacheBuilder.newBuilder()
          .maximumSize(MAX_KEPT)
          .expireAfterWrite(KEPT)
          .weakKeys()
          .weakValues()
          .build();

  private final Element cib;
  private final SharedAnswer<DaemonStatus> daemons = new SharedAnswer<>();
  private final SharedAnswer<Html> recentEvents = new SharedAnswer<>();
  private final boolean partial;
  private final Optional<Boolean> quorum;
  private final Redaction redaction = new Redaction(_ -> false);
  private final Element withoutSecrets;
  private final Supplier<StatusReport> report;
  private final Supplier<ServiceStates> states;
  private final Supplier<ClusterState> cluster;
  private final Supplier<Plan> explained;

  private Situation(Element seen, boolean partial) {
    this.partial = partial;
    quorum = seen.attribute("have-quorum").map(Values::isTrue);
    // Where access lists hide the quorum, the scheduler would take it as lost.
    cib = partial && quorum.isEmpty() ? seen.with("have-quorum", "1") : seen;
    withoutSecrets = redaction.of(cib.withoutChildren(child -> child.is("status")));
    report = Suppliers.memoize(() -> StatusReport.of(cib));
    cluster =
        Suppliers.memoize(() ->
            ClusterState.read(
                RunningOperations.asPending(EffectiveCib.of(cib)), SavedCib.now(cib), Origin.LIVE));
    states =
        Suppliers.memoize(() ->
            partial
                ? ServiceStates.atRest(cluster())
                : ServiceStates.of(cluster(), Forecast.plan(cib, SavedCib.now(cib), Origin.LIVE)));
    explained = Suppliers.memoize(() -> Forecast.explained(cib, SavedCib.now(cib), Origin.LIVE));
  }

  static Situation of(Cluster.View view) {
    return RECENT.asMap().computeIfAbsent(view.cib(), cib -> new Situation(cib, view.partial()));
  }

  /** It has secrets, and is only for computations. */
  Element cib() {
    return cib;
  }

  /** The CIB without its status and its secrets. */
  Element configuration() {
    return withoutSecrets;
  }

  /** A text that may quote a secret of the configuration, without it. */
  String redacted(String text) {
    return redaction.of(text);
  }

  /** Whether access lists hide a part of the CIB. The cluster's plan is unknown then. */
  boolean isPartial() {
    return partial;
  }

  /** Empty if the CIB does not have it. */
  Optional<Boolean> quorum() {
    return quorum;
  }

  boolean hasStatus() {
    return cib.child("status").filter(status -> !status.children().isEmpty()).isPresent();
  }

  StatusReport report() {
    return report.get();
  }

  ClusterStatus status() {
    return report().cluster();
  }

  /** The waits follow from the plan, so a partial view has none. */
  Progress progress() {
    Progress all = report().progress();
    return partial ? new Progress(all.running(), ImmutableList.of()) : all;
  }

  ServiceStates states() {
    return states.get();
  }

  ClusterState cluster() {
    return cluster.get();
  }

  Plan explained() {
    return explained.get();
  }

  DaemonStatus daemons(Session session) throws AdminException {
    return daemons.get(() -> DaemonStatus.of(session, cluster()));
  }

  Html recentEvents(Session session) throws AdminException {
    return recentEvents.get(() -> Journals.recent(session));
  }

  /** The failed operations of some primitives, the newest first. */
  List<ClusterStatus.Failure> failures(List<String> primitives) {
    return status().failures().stream()
        .filter(one -> primitives.contains(Links.configured(one.resource())))
        .sorted(
            Comparator.comparing((ClusterStatus.Failure one) -> one.time().orElse(Instant.EPOCH))
                .reversed())
        .toList();
  }
}
