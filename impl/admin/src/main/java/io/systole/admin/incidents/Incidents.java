package io.systole.admin.incidents;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Ints;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.Session;
import io.systole.admin.snapshots.SnapshotEntry;
import io.systole.admin.snapshots.SnapshotFetcher;
import io.systole.admin.timeline.Timeline;
import io.systole.admin.timeline.TimelineScope;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import java.util.List;
import java.util.Optional;

/** The incidents of a span of time, the newest first. */
public record Incidents(ImmutableList<Incident> incidents, ImmutableList<Timeline.Gap> gaps) {

  public static Incidents read(Session session, TimelineScope selection) throws AdminException {
    Incidents found = of(Timeline.read(session, selection), present(session));
    // Ask only the nodes that were the DC. These are reachable, as their journals just arrived.
    List<String> nodes = IncidentPlans.nodes(found.incidents);
    if (nodes.isEmpty()) {
      return found;
    }
    SnapshotFetcher archive =
        SnapshotFetcher.of(
            session,
            new TimelineScope(
                selection.span(),
                nodes,
                selection.hidden(),
                selection.maxBytes(),
                selection.ssh()));
    List<SnapshotEntry> kept = archive.list(IncidentPlans.query(found.incidents));
    return new Incidents(
        found.incidents.stream()
            .map(one -> one.withPlans(IncidentPlans.of(one, kept)))
            .collect(ImmutableList.toImmutableList()),
        ImmutableList.<Timeline.Gap>builder().addAll(found.gaps).addAll(archive.gaps()).build());
  }

  /**
   * Finds the incidents of a timeline.
   *
   * @param present the cluster's current state, which avoids outdated advice such as starting a
   *     node that is back; empty if the cluster is stopped
   */
  public static Incidents of(Timeline timeline, Optional<ClusterState> present) {
    IncidentFinder finder = new IncidentFinder(timeline);
    return new Incidents(finder.incidents(new AdviceAfterIncident(present)), timeline.gaps());
  }

  /**
   * Finds the incident that contains the event with this id. An incident has the id of its first
   * event, but any of its events matches. The first event can change when a lost node's journal
   * becomes readable again.
   */
  public Optional<Incident> withId(String id) {
    return incidents.stream()
        .filter(one -> one.id().equals(id))
        .findFirst()
        .or(() ->
            incidents.stream()
                .filter(one -> one.events().stream().anyMatch(event -> event.id().equals(id)))
                .findFirst());
  }

  public Incidents only(String word) throws AdminException {
    Integer number = Ints.tryParse(word);
    if (number != null) {
      return numbered(number);
    }
    Incident found =
        withId(word)
            .orElseThrow(() ->
                new AdminException(
                    Kind.NO_SUCH,
                    "no incident that the journals keep has the id '" + word + "'",
                    "List them with 'systole incidents'."));
    return new Incidents(ImmutableList.of(found), gaps);
  }

  private Incidents numbered(int number) throws AdminException {
    if (number < 1 || number > incidents.size()) {
      throw new AdminException(
          Kind.NO_SUCH,
          "there is no incident " + number + "; this span of time has " + incidents.size(),
          "List them with 'systole incidents', or give an earlier --from.");
    }
    return new Incidents(ImmutableList.of(incidents.get(number - 1)), gaps);
  }

  private static Optional<ClusterState> present(Session session) throws AdminException {
    try {
      return Optional.of(Services.present(session.cib().query("")));
    } catch (AdminException e) {
      if (e.kind() == Kind.UNAVAILABLE) {
        return Optional.empty();
      }
      throw e;
    }
  }
}
