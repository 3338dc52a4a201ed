package io.systole.console.pages;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.base.Suppliers;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.ImmutableSet;
import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import io.systole.admin.change.ActionsDeniedByAcl;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.cib.PlanForecast;
import io.systole.admin.cib.Redaction;
import io.systole.admin.cib.SavedCib;
import io.systole.admin.failover.Failover;
import io.systole.admin.problems.Problem;
import io.systole.admin.problems.StatusReport;
import io.systole.admin.problems.StatusReportFilter;
import io.systole.admin.progress.Progress;
import io.systole.admin.rehearse.FailoverPredictor;
import io.systole.admin.settings.EffectiveSettings;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.status.DaemonStatus;
import io.systole.admin.status.ServiceStates;
import io.systole.admin.status.StatusFilter;
import io.systole.admin.view.AclVisibility;
import io.systole.admin.why.ReasonFilter;
import io.systole.admin.why.Reasons;
import io.systole.cib.history.RunningOperations;
import io.systole.cib.upgrade.InMemoryCibUpgrade;
import io.systole.cib.values.Values;
import io.systole.console.web.DisplayedCluster;
import io.systole.scheduler.Plan;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Origin;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The data that pages derive lazily from one CIB, such as the status, as one user sees it. */
final class ClusterDataForPages {
  /** The cache size. Each user with access lists sees a different CIB, and needs an entry. */
  private static final int MAX_KEPT = 8;

  /** The lifetime of a cache entry. Rules in the CIB can depend on the time, so entries expire. */
  private static final Duration KEPT = Duration.ofSeconds(5);

  private static final Cache<Element, ClusterDataForPages> RECENT =
      CacheBuilder.newBuilder()
          .maximumSize(MAX_KEPT)
          .expireAfterWrite(KEPT)
          .weakKeys()
          .weakValues()
          .build();

  private final Element cib;
  private final DaemonAnswerCache<DaemonStatus> daemons = new DaemonAnswerCache<>();
  private final DaemonAnswerCache<StatusReport> live = new DaemonAnswerCache<>();
  private final DaemonAnswerCache<FailoverPredictor> failovers = new DaemonAnswerCache<>();
  private final DaemonAnswerCache<Html> recentEvents = new DaemonAnswerCache<>();
  private final AclVisibility visibility;
  private final Optional<Boolean> quorum;
  private final Redaction redaction = new Redaction(_ -> false);
  private final Element withoutSecrets;
  private final Supplier<StatusReport> report;
  private final Supplier<ServiceStates> states;
  private final Supplier<ClusterState> cluster;
  private final Supplier<Plan> explained;
  private final Supplier<Set<String>> ids;
  private final Supplier<Set<String>> resources;

  private ClusterDataForPages(Element seen, Element whole) {
    cib = whole;
    visibility = AclVisibility.of(whole, seen);
    quorum = whole.attribute("have-quorum").map(Values::isTrue);
    withoutSecrets = redaction.of(seen.withoutChildren(child -> child.is("status")));
    ids =
        Suppliers.memoize(() ->
            withoutSecrets.child("configuration").stream()
                .flatMap(Element::descendants)
                .map(Element::id)
                .collect(toImmutableSet()));
    resources =
        Suppliers.memoize(() -> ImmutableSet.copyOf(CibFragments.resourceIds(withoutSecrets)));
    Supplier<Plan> plan =
        Suppliers.memoize(() -> PlanForecast.plan(cib, SavedCib.now(cib), Origin.LIVE));
    StatusFilter filter = new StatusFilter(visibility);
    report =
        Suppliers.memoize(() -> new StatusReportFilter(visibility).report(StatusReport.of(cib)));
    cluster = Suppliers.memoize(() -> read(seen));
    states =
        Suppliers.memoize(() ->
            filter.services(
                ServiceStates.of(visibility.showsAll() ? cluster() : read(cib), plan.get())));
    explained =
        Suppliers.memoize(() -> PlanForecast.explained(cib, SavedCib.now(cib), Origin.LIVE));
  }

  private static ClusterState read(Element cib) {
    return ClusterState.read(
        RunningOperations.asPending(InMemoryCibUpgrade.of(cib)), SavedCib.now(cib), Origin.LIVE);
  }

  static ClusterDataForPages of(DisplayedCluster.View view) {
    return RECENT
        .asMap()
        .computeIfAbsent(view.cib(), cib -> new ClusterDataForPages(cib, view.whole()));
  }

  /** Wraps a copy of the CIB that includes the edits that the user has not yet applied. */
  static ClusterDataForPages ofCopy(Element cib) {
    return new ClusterDataForPages(cib, cib);
  }

  /** The user's rights; empty if no access list applies to the user. */
  Optional<ActionsDeniedByAcl> rights(String user) throws AdminException {
    return ActionsDeniedByAcl.of(cib, user);
  }

  /** A digest of the whole configuration. It covers the secrets, so no page may show it. */
  String configurationDigest() {
    return cib.child("configuration").orElse(cib).digest().toString();
  }

  boolean isConfigured(String id) {
    return ids.get().contains(id);
  }

  boolean hasPage(String id) {
    return resources.get().contains(id) && status().resource(id).isPresent();
  }

  /** The whole CIB, with its secrets. Fails if access lists hide cluster data from the user. */
  Element wholeCib() throws AdminException {
    if (isPartial()) {
      throw AclVisibility.refusal("this page");
    }
    return cib;
  }

  /** The part of the CIB that access lists let the user read. Secrets are not masked. */
  Element ownCib() {
    return visibility.seen();
  }

  /** The settings that the user may read. Secret values are not masked. */
  EffectiveSettings settings() {
    return new EffectiveSettings(ownCib(), SavedCib.now(cib));
  }

  /** The CIB without its status and its secrets. */
  Element configuration() {
    return withoutSecrets;
  }

  /** Removes the configuration's secrets from a text that may quote them. */
  String redacted(String text) {
    return redaction.of(text);
  }

  /**
   * Whether access lists hide a part of the cluster from the user. Hidden secrets, alerts and
   * access lists do not count.
   */
  boolean isPartial() {
    return !visibility.showsCluster();
  }

  /** Whether the cluster has quorum; empty if the CIB lacks that attribute. */
  Optional<Boolean> quorum() {
    return quorum;
  }

  boolean hasStatus() {
    return ownCib().child("status").filter(status -> !status.children().isEmpty()).isPresent();
  }

  StatusReport report() {
    return report.get();
  }

  ClusterStatus status() {
    return report().cluster();
  }

  Progress progress() {
    return report().progress();
  }

  ServiceStates states() {
    return states.get();
  }

  /**
   * The cluster model, built from the part of the CIB that the user may read. Use it only for
   * configured values: resource states and plans need the whole CIB.
   */
  ClusterState cluster() {
    return cluster.get();
  }

  Reasons reasons(String name) throws AdminException {
    return new ReasonFilter(visibility)
        .reasons(explained.get(), Progress.NONE, name, Optional.empty());
  }

  /**
   * The cluster's problems, as found in the CIB. For a running cluster, the list also has the
   * problems that the daemons report, if the user may query the daemons.
   */
  List<Problem> problems(PageRequest visit) {
    if (!visit.isLive() || !hasStatus()) {
      return report().problems();
    }
    try {
      return live.get(() -> report().live(visit.session(), cluster())).problems();
    } catch (AdminException e) {
      return e.kind() == AdminException.Kind.NOT_ALLOWED
          ? report().problems()
          : report().with(DaemonStatus.unanswered(e.getMessage())).problems();
    }
  }

  List<Failover> failovers(Session session) throws AdminException {
    return failovers
        .get(() -> FailoverPredictor.ask(session, session.cib(), cluster(), cib))
        .services();
  }

  DaemonStatus daemons(Session session) throws AdminException {
    return daemons.get(() -> DaemonStatus.of(session, cluster()));
  }

  Html recentEvents(Session session) throws AdminException {
    return recentEvents.get(() -> EventListRenderer.recent(session));
  }

  List<ClusterStatus.Failure> failures(String id) {
    // Search the cluster model: the XML lacks a bundle's parts and a guest's connection.
    Set<String> primitives =
        status().failures().isEmpty()
            ? Set.of()
            : cluster().resources().stream()
                .filter(one ->
                    Stream.iterate(one, Objects::nonNull, Resource::parent)
                            .anyMatch(around -> around.configId().equals(id))
                        || (one.container() != null && one.container().configId().equals(id)))
                .map(Resource::configId)
                .collect(toImmutableSet());
    return status().failures().stream()
        .filter(one -> primitives.contains(Links.configured(one.resource())))
        .sorted(
            Comparator.comparing((ClusterStatus.Failure one) -> one.time().orElse(Instant.EPOCH))
                .reversed())
        .toList();
  }
}
