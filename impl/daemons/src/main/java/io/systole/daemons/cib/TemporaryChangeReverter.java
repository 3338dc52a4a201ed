package io.systole.daemons.cib;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSetMultimap;
import io.systole.cib.Author;
import io.systole.cib.Cib;
import io.systole.cib.NodeState;
import io.systole.cib.configuration.ConfigurationEdits;
import io.systole.cib.configuration.TemporaryChanges;
import io.systole.cib.edit.CibChange;
import io.systole.cib.edit.CibEdit;
import io.systole.daemons.runtime.EventLoop;
import io.systole.daemons.runtime.RoleContext;
import io.systole.ipc.ConnectedClient;
import io.systole.kernel.NodeName;
import io.systole.protocol.cib.CibState;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Undoes a command's temporary change when the command has ended. The change is also undone when
 * the node that runs the command leaves, or the node that the command acts on.
 *
 * <p>The CIB manager on the command's own node watches the command's connection. The other CIB
 * managers see only which nodes are members. Several nodes may propose the same undo, but only one
 * proposal succeeds, because each is valid for one CIB version only.
 *
 * <p>Only the loop of the CIB manager may use this.
 */
final class TemporaryChangeReverter {

  /** The pause before retrying an undo. An undo fails if the CIB changes or the term ends first. */
  private static final Duration RETRY = Duration.ofSeconds(1);

  private final RoleContext context;
  private final Supplier<CibState> replica;
  private final Consumer<CibChange> proposer;

  private final Set<String> connections = new TreeSet<>();

  private Optional<EventLoop.Timer> attempt = Optional.empty();
  private Element configuration = Element.of("configuration");
  private ImmutableSetMultimap<Author.Command, String> changes = ImmutableSetMultimap.of();

  TemporaryChangeReverter(
      RoleContext context, Supplier<CibState> replica, Consumer<CibChange> proposer) {
    this.context = context;
    this.replica = replica;
    this.proposer = proposer;
  }

  /** Marks a temporary change with the node and connection of the command that sent it. */
  CibChange tied(CibChange change, ConnectedClient client) {
    if (!(change.author().orElse(Author.Simple.ADMINISTRATOR) instanceof Author.Command command)) {
      return change;
    }
    if (client.isOpen()) {
      connections.add(name(client));
    }
    return change.from(new Author.Command(context.node().value(), name(client), command.target()));
  }

  void closed(ConnectedClient client) {
    if (connections.remove(name(client))) {
      follow();
    }
  }

  /** Schedules the undoing of abandoned changes. Call it after each step of the replica. */
  void follow() {
    Cib cib = replica.get().copy().cib();
    if (!cib.configuration().equals(configuration)) {
      configuration = cib.configuration();
      changes = TemporaryChanges.byCommand(cib.root());
    }
    if (attempt.isEmpty() && !abandoned().isEmpty()) {
      schedule(Duration.ZERO);
    }
  }

  void close() {
    attempt.ifPresent(EventLoop.Timer::cancel);
  }

  private void schedule(Duration pause) {
    attempt = Optional.of(context.loop().after(pause, "abandoned change", this::undo));
  }

  private void undo() {
    Set<String> ids = abandoned();
    Element cib = replica.get().copy().cib().root();
    ImmutableList<CibEdit> edits =
        ConfigurationEdits.between(cib, TemporaryChanges.undone(cib, ids::contains));
    attempt = Optional.empty();
    if (!edits.isEmpty()) {
      context.log().info("undoing " + ids + ": its command has ended, or has lost a node");
      schedule(RETRY);
      proposer.accept(CibChange.of(edits).from(Author.Simple.CLUSTER));
    }
  }

  /**
   * The ids of elements whose temporary change must be undone, because the command has ended or its
   * target node has left. Empty while there is no term.
   */
  private Set<String> abandoned() {
    Set<String> ids = new TreeSet<>();
    if (!changes.isEmpty() && replica.get().hasTerm()) {
      changes.keySet().stream()
          .filter(command -> !runs(command) || hasLostTarget(command))
          .forEach(command -> ids.addAll(changes.get(command)));
    }
    return ids;
  }

  private boolean runs(Author.Command command) {
    return command.node().equals(context.node().value())
        ? connections.contains(command.connection())
        : replica.get().view().stream()
            .flatMap(view -> view.members().stream())
            .anyMatch(member -> member.value().equals(command.node()));
  }

  private boolean hasLostTarget(Author.Command command) {
    return NodeName.isValid(command.target())
        && replica
            .get()
            .copy()
            .cib()
            .nodeState(new NodeName(command.target()))
            .filter(state -> new NodeState(state).memberSince() != 0)
            .isEmpty();
  }

  private String name(ConnectedClient client) {
    return Long.toHexString(context.incarnation()) + "-" + client.number();
  }
}
