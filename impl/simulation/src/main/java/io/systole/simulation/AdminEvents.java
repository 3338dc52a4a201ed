package io.systole.simulation;

import io.systole.cib.edit.CibEdit;
import io.systole.cib.history.FailedPrimaryBan;
import io.systole.simulation.EditQueue.Edit;
import io.systole.simulation.calls.Incident.Kind;
import io.systole.simulation.calls.Service;
import io.systole.simulation.calls.Span;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The actions of an administrator. Each returns false if there is nothing to act on. */
final class AdminEvents {

  private static final Duration RENEWAL = Duration.ofSeconds(4);

  private final RecordedCluster cluster;
  private final Recorder recorder;
  private final Layout layout;
  private final LayoutCib cib;
  private final EditQueue edits;
  private final Set<Service> deleted = new HashSet<>();

  /** The actions that undo lasting edits, by the name of the edit. */
  private final Map<String, Runnable> lasting = new TreeMap<>();

  private Optional<Boolean> wantedTicket = Optional.empty();

  AdminEvents(RecordedCluster cluster) {
    this.cluster = cluster;
    this.recorder = cluster.recorder();
    this.layout = cluster.layout();
    this.cib = new LayoutCib(layout);
    this.edits = new EditQueue(cluster);
  }

  /** Undoes all lasting edits, and grants the ticket. */
  void mend() {
    lasting.values().forEach(Runnable::run);
    lasting.clear();
    ticket(true);
  }

  void checkAllTaken() {
    edits.checkAllTaken();
  }

  boolean ticket(boolean granted) {
    if (wantedTicket.isEmpty()) {
      cluster.run().time().after(RENEWAL, this::renewTicket);
    }
    wantedTicket = Optional.of(granted);
    Element state =
        Element.of(
            "ticket_state", "id", LayoutConstraints.TICKET, "granted", Boolean.toString(granted));
    toggle(
        Kind.REVOKED,
        List.of(""),
        !granted,
        new CibEdit.Modify("status", Element.of("tickets").plus(state), true));
    return true;
  }

  /** Replaces the former move. See {@link LayoutConstraints#preference}. */
  boolean move(Service service, String comparison, String node) {
    recorder.note(
        service.id() + " is wanted " + (comparison.equals("eq") ? "on " : "away from ") + node);
    Element constraint = new LayoutConstraints(layout).preference(service, comparison, node);
    return edit(cib.collective(service), new CibEdit.Modify("constraints", constraint, true));
  }

  /** Sets a node attribute that no rule reads. */
  boolean attribute() {
    edits.submit(new Edit(List.of(attribute("n1", "rack=" + recorder.now())), () -> {}, () -> {}));
    return true;
  }

  /** The new value is the present time. */
  boolean parameter(Service service, Kind kind) {
    String name = kind == Kind.RELOADABLE ? Service.RELOADABLE : Service.NOT_RELOADABLE;
    Element pair =
        NameValues.pair(service.primitive() + "-parameters", name + "=" + recorder.now());
    List<Service> instances = layout.instances(service);
    ids(instances).forEach(id -> recorder.happened(kind, id, Span.at(recorder.now())));
    return edit(instances, new CibEdit.Modify("resources", pair, false));
  }

  boolean maintenance() {
    return hold(
        Kind.MAINTENANCE,
        List.of(""),
        ConfigurationClient.option("maintenance-mode", "true"),
        ConfigurationClient.option("maintenance-mode", "false"));
  }

  /** Sets the attribute {@code standby} or {@code maintenance}. */
  boolean nodeMode(Kind mode, String node) {
    String name = mode.name().toLowerCase(Locale.ROOT);
    return hold(
        mode, List.of(node), attribute(node, name + "=true"), attribute(node, name + "=false"));
  }

  /** Sets a meta-attribute of a group's later member, or else of the whole collective. */
  boolean override(Service service, Kind state, String setting) {
    boolean member = service.is(Service.Trait.GROUPED);
    Element owner =
        member ? Element.of("primitive", "id", service.primitive()) : cib.outline(service);
    Element set = LayoutCib.override(owner.id(), setting);
    return !deleted.contains(service)
        && hold(
            state,
            ids(member ? layout.instances(service) : cib.collective(service)),
            new CibEdit.Modify("resources", owner.plus(set), true),
            removal("//meta_attributes[@id='" + set.id() + "']"));
  }

  /** The edit of {@code crm_resource --refresh}, for one resource or for all. */
  boolean refresh(String subject) {
    return erase(subject, "", () -> {});
  }

  /** The edits of {@code crm_resource --cleanup}. */
  boolean cleanUp(String subject) {
    return erase(
        subject, "[lrm_rsc_op[contains(@id, '_last_failure_')]]", () -> clearFailCounts(subject));
  }

  /** Removes the holds of failed primaries. */
  void release(Service service) {
    for (FailedPrimaryBan hold :
        cluster.cib().flatMap(root -> root.child("configuration")).stream()
            .flatMap(configuration -> FailedPrimaryBan.all(configuration).stream())
            .toList()) {
      cluster.recorder().happened(Kind.RELEASE, hold.node(), Span.at(cluster.recorder().now()));
      boolean _ =
          edit(cib.collective(service), removal("//constraints/*[@id='" + hold.id() + "']"));
    }
  }

  /** Deletes the resource with its group, clone or bundle, and their constraints. */
  boolean delete(Service service) {
    List<String> gone = ids(cib.collective(service));
    if (!deleted.addAll(cib.collective(service))) {
      return false;
    }
    String path =
        "//resources/*[@id='ID'] | //constraints/*"
            + "[@rsc='ID' or @with-rsc='ID' or @first='ID' or @then='ID']";
    toggle(Kind.DELETED, gone, true, removal(path.replace("ID", cib.top(service))));
    return true;
  }

  /** The ticket is part of the status, which a restart or a merge may lose. Booth renews it too. */
  private void renewTicket() {
    boolean wanted = wantedTicket.orElseThrow();
    Optional<Boolean> granted =
        cluster
            .cib()
            .map(root ->
                root.at("status", "tickets", "ticket_state")
                    .filter(state -> state.attribute("granted", "").equals("true"))
                    .isPresent());
    if (edits.isEmpty() && granted.equals(Optional.of(!wanted))) {
      ticket(wanted);
    }
    cluster.run().time().after(RENEWAL, this::renewTicket);
  }

  private boolean erase(String subject, String condition, Runnable then) {
    List<String> ids =
        subject.isEmpty() ? List.of("") : ids(layout.instances(layout.service(subject)));
    String path =
        ids.stream()
            .map(id -> "//lrm_resource" + (id.isEmpty() ? "" : "[@id='" + id + "']") + condition)
            .collect(Collectors.joining(" | "));
    edits.submit(
        new Edit(
            List.of(removal(path)),
            () -> set(Kind.CLEANUP, ids, true),
            () -> {
              set(Kind.CLEANUP, ids, false);
              then.run();
            }));
    return true;
  }

  private void clearFailCounts(String subject) {
    Pattern meant =
        Pattern.compile(
            "(fail-count|last-failure)-" + (subject.isEmpty() ? ".*" : subject + "[:#].*"));
    cluster.cib().stream()
        .flatMap(root -> root.child("status").stream())
        .flatMap(status -> status.children("node_state").stream())
        .forEach(state ->
            state.children("transient_attributes").stream()
                .flatMap(Element::descendants)
                .map(pair -> pair.attribute("name", ""))
                .filter(meant.asMatchPredicate())
                .forEach(name -> deleteAttribute(state.attribute("uname", ""), name)));
  }

  private void deleteAttribute(String node, String name) {
    cluster.members().stream()
        .flatMap(member -> member.connect(Role.ATTRIBUTES).stream())
        .findFirst()
        .ifPresent(manager -> {
          var _ =
              manager
                  .requestAsync(Element.of("update", "node", node, "name", name))
                  .whenComplete((_, _) -> manager.close());
        });
  }

  private boolean hold(Kind state, List<String> subjects, CibEdit begin, CibEdit end) {
    Runnable undo = () -> toggle(state, subjects, false, end);
    if (lasting.putIfAbsent(state + " " + subjects, undo) != null) {
      return false;
    }
    toggle(state, subjects, true, begin);
    return true;
  }

  /** The state counts only while it is certain. The mode of a node concerns all resources. */
  private void toggle(Kind state, List<String> subjects, boolean on, CibEdit edit) {
    List<String> concerned = ids(layout.services()).containsAll(subjects) ? subjects : List.of("");
    edits.submit(
        new Edit(
            List.of(edit),
            () -> {
              set(Kind.EDIT, concerned, true);
              set(state, subjects, false);
              if (state == Kind.DELETED) {
                // The deletion removes is-managed with the other meta-attributes.
                set(Kind.MAINTENANCE, subjects, false);
              }
            },
            () -> {
              set(Kind.EDIT, concerned, false);
              set(state, subjects, on);
            }));
  }

  private boolean edit(List<Service> services, CibEdit edit) {
    if (deleted.containsAll(services)) {
      return false;
    }
    List<String> ids = ids(services);
    edits.submit(
        new Edit(List.of(edit), () -> set(Kind.EDIT, ids, true), () -> set(Kind.EDIT, ids, false)));
    return true;
  }

  private void set(Kind kind, List<String> subjects, boolean holds) {
    subjects.forEach(subject -> recorder.set(kind, subject, holds));
  }

  private static List<String> ids(List<Service> services) {
    return services.stream().map(Service::id).toList();
  }

  private static CibEdit attribute(String node, String setting) {
    return new CibEdit.Modify("nodes", NameValues.pair(node + "-attributes", setting), false);
  }

  private static CibEdit removal(String path) {
    return new CibEdit.At(path, CibEdit.At.Way.DELETE, Optional.empty(), true);
  }
}
