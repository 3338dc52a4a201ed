package io.systole.simulation;

import com.google.common.collect.ImmutableSet;
import io.systole.cib.Cib;
import io.systole.cib.CibVersion;
import io.systole.cib.lineage.Lineage;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.protocol.cib.CibState;
import io.systole.protocol.fencing.Conclusion;
import io.systole.protocol.fencing.FencingRecord;
import io.systole.protocol.fencing.FencingState;
import io.systole.protocol.fencing.OperationId;
import io.systole.xml.Digest;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Checks the promises with a global view of all nodes. It receives every step and every real event,
 * and never relies on a machine's own state.
 */
final class Promises {

  /** The acknowledged changes, by the epoch under which they were acknowledged. */
  private final SortedMap<Epoch, SortedSet<String>> acknowledged = new TreeMap<>();

  /** The changes in the CIB with which each epoch of a quorum began. */
  private final SortedMap<Epoch, ImmutableSet<String>> begun = new TreeMap<>();

  private final Map<String, Digest> digests = new TreeMap<>();
  private final List<Epoch> openings = new ArrayList<>();
  private final Map<String, Epoch> highestHeard = new TreeMap<>();
  private final Map<String, Epoch> heardInFormerLife = new TreeMap<>();
  private final Map<OperationId, Conclusion> concluded = new TreeMap<>();
  private final Map<String, SortedSet<OperationId>> finished = new TreeMap<>();

  private Optional<BrokenPromise> first = Optional.empty();

  /** Whether promise 3 still holds: it rests on disks that keep what they have synced. */
  private boolean disksAreHonest = true;

  private boolean branchesAllowed;

  /** After a branch, terms have no order. {@link SurvivorChecks} then looks for each change. */
  private boolean branched;

  private Consumer<ClusterStep> listener = _ -> {};

  void listen(Consumer<ClusterStep> newListener) {
    listener = newListener;
  }

  /** Reports a step of the cluster, before it is checked here. */
  void handle(ClusterStep happening) {
    boolean aboutChanges =
        happening.kind() == ClusterStep.Kind.TERM
            || happening.kind() == ClusterStep.Kind.ACKNOWLEDGE;
    if (disksAreHonest || !aboutChanges) {
      listener.accept(happening);
    }
  }

  /** Throws what was found broken. A future of the daemons may have swallowed it at first. */
  void check() {
    if (first.isPresent()) {
      throw first.get();
    }
  }

  /** A node has lost what its disk had reported as stored. All other promises must hold on. */
  void diskHasLied() {
    disksAreHonest = false;
  }

  /** The administrator has chosen availability. */
  void allowBranches() {
    branchesAllowed = true;
  }

  void replicasDiffer(String how) {
    if (disksAreHonest) {
      broken(Promise.REPLICAS_AGREE, how);
    }
  }

  /**
   * Ends the run.
   *
   * @throws BrokenPromise always
   */
  void broken(Promise promise, String how) {
    first = first.or(() -> Optional.of(new BrokenPromise(promise, how)));
    check();
  }

  /** A replica took a step. */
  void replicaStepped(NodeName node, CibState state) {
    if (state.mode() instanceof CibState.Mode.Synchronised synchronised) {
      Cib cib = state.copy().cib();
      if (synchronised.leads()) {
        branched |= state.copy().lineage().filter(Lineage::hasBranched).isPresent();
        if (branched && !branchesAllowed) {
          broken(Promise.ACKNOWLEDGED_STAYS, node + " branches, although nobody has chosen that");
        }
        epochBegun(synchronised.epoch(), cib);
        agrees(
            node,
            "configuration of term " + state.copy().term(),
            cib.version().ofConfiguration(),
            cib.configurationDigest());
      }
      // Without a quorum an epoch that nobody could store may be opened again in another view.
      String view = state.view().map(v -> v.id().toString()).orElse("");
      agrees(
          node,
          "CIB in epoch " + synchronised.epoch() + " of view " + view,
          cib.version(),
          cib.digest());
    }
  }

  private void epochBegun(Epoch epoch, Cib cib) {
    if (begun.containsKey(epoch)) {
      return;
    }
    ImmutableSet<String> present = markers(cib);
    handle(new ClusterStep(ClusterStep.Kind.TERM, "", "", Optional.of(epoch), present));
    begun.put(epoch, present);
    acknowledged
        .headMap(epoch)
        .forEach((of, changes) -> changes.forEach(change -> isIn(change, of, epoch, present)));
  }

  /** Records that a change was acknowledged to a client. */
  void changeAcknowledged(String change, Epoch epoch) {
    handle(ClusterStep.of(ClusterStep.Kind.ACKNOWLEDGE, "", change).in(epoch));
    acknowledged.computeIfAbsent(epoch, e -> new TreeSet<>()).add(change);
    begun
        .tailMap(epoch)
        .forEach((later, present) -> {
          if (!later.equals(epoch)) {
            isIn(change, epoch, later, present);
          }
        });
  }

  /** How many epochs of a quorum have begun. */
  int epochs() {
    return begun.size();
  }

  private void isIn(String change, Epoch of, Epoch epoch, ImmutableSet<String> present) {
    if (disksAreHonest && !branched && !present.contains(change)) {
      broken(
          Promise.ACKNOWLEDGED_STAYS,
          "change "
              + change
              + " was acknowledged in epoch "
              + of
              + " and is not in the CIB of epoch "
              + epoch);
    }
  }

  /** The changes of the simulation's clients that are in a CIB. */
  static ImmutableSet<String> markers(Cib cib) {
    return cib.configuration()
        .descendants()
        .filter(element -> element.id().startsWith(ConfigurationClient.MARKER))
        .map(Element::id)
        .collect(ImmutableSet.toImmutableSet());
  }

  private void agrees(NodeName node, String what, CibVersion version, Digest digest) {
    Digest known = digests.putIfAbsent(what + " " + version, digest);
    if (known != null && !known.equals(digest)) {
      replicasDiffer(
          node + " has another " + what + " of version " + version + " than a replica before it");
    }
  }

  /** A controller has opened an epoch. One that nobody has stored may be opened again. */
  void epochOpened(Epoch epoch) {
    openings.add(epoch);
  }

  /** Records that a process has learned of an epoch, by any route. */
  void epochHeard(String process, Epoch epoch) {
    handle(ClusterStep.of(ClusterStep.Kind.HEAR, process, "").in(epoch));
    highestHeard.merge(process, epoch, (a, b) -> a.compareTo(b) >= 0 ? a : b);
  }

  /** A process obeyed an order. */
  void orderObeyed(String process, Epoch epoch, String order) {
    handle(ClusterStep.of(ClusterStep.Kind.OBEY, process, "").in(epoch));
    Epoch highest = highestHeard.get(process);
    Epoch before = heardInFormerLife.get(process);
    boolean replaced =
        before != null
            && epoch.compareTo(before) < 0
            && openings.lastIndexOf(epoch) < openings.indexOf(before);
    if (replaced || (highest != null && epoch.compareTo(highest) < 0)) {
      broken(
          Promise.NO_STALE_COORDINATOR,
          process
              + " obeyed "
              + order
              + " of epoch "
              + epoch
              + " after it had heard of "
              + (replaced ? before : highest));
    }
    epochHeard(process, epoch);
  }

  /** Records a boot, which erases the epochs that the node's daemons had seen. */
  void forgot(String process) {
    handle(ClusterStep.of(ClusterStep.Kind.FORGET, process, ""));
    highestHeard.remove(process);
    heardInFormerLife.remove(process);
  }

  /**
   * A daemon began anew on a node that went on, and knows nothing. Its node may have lost an epoch
   * that was never stored, and take part in a lesser one that is opened later. Whoever was replaced
   * by a later coordinator is still not to be obeyed.
   */
  void beganAnew(String process) {
    handle(ClusterStep.of(ClusterStep.Kind.FORGET, process, ""));
    Epoch highest = highestHeard.remove(process);
    if (highest != null) {
      heardInFormerLife.merge(process, highest, (a, b) -> a.compareTo(b) >= 0 ? a : b);
    }
  }

  /** A fencer starts without a history. It receives its finished operations from the others. */
  void fencerStarted(String process) {
    finished.remove(process);
  }

  /** A fencer took a step. */
  void fencerStepped(String process, FencingState state) {
    SortedSet<OperationId> known = finished.computeIfAbsent(process, p -> new TreeSet<>());
    for (FencingRecord record : state.history().records().values()) {
      if (record.isPending() && known.contains(record.id())) {
        broken(
            Promise.FENCING_STAYS_FINISHED,
            record.id() + " is pending again for " + process + ", where it had ended");
      }
      if (!record.isPending() && known.add(record.id())) {
        record.conclusion().ifPresent(c -> fencingTold(process, record, c));
      }
    }
  }

  /** Records that a client has received the result of an operation. */
  void fencingTold(String to, FencingRecord record) {
    record.conclusion().ifPresent(c -> fencingTold(to, record, c));
  }

  private void fencingTold(String to, FencingRecord record, Conclusion conclusion) {
    if (!conclusion.status().isDecided()) {
      return;
    }
    handle(ClusterStep.of(ClusterStep.Kind.TELL, record.id(), conclusion.status().name()));
    Conclusion known = concluded.putIfAbsent(record.id(), conclusion);
    if (known != null && known.status() != conclusion.status()) {
      broken(
          Promise.FENCING_STAYS_FINISHED,
          to
              + " hears that "
              + record.id()
              + " ended as "
              + conclusion.status()
              + ", and others heard "
              + known.status());
    }
  }
}
