package io.systole.protocol.status;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import io.systole.cib.history.LedgerEntry;
import io.systole.cib.history.OperationRecord;
import io.systole.kernel.Task;
import io.systole.protocol.executor.LocalClaim;
import io.systole.xml.Element;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Notes in a node's history which resources wait for it after it was shut down in order (Pacemaker
 * Explained, cluster options, {@code shutdown-lock}). The scheduler sends the start time of the
 * lock with the order to stop the resource. The lock ends when the resource does anything else on
 * the node.
 */
final class ShutdownLockWriter {

  private static final String LOCK = LedgerEntry.LOCK;
  private static final String NONE = "0";

  private ShutdownLockWriter() {}

  /**
   * The result of an operation with the lock that comes of it.
   *
   * @param result an {@code <lrm_resource>}
   * @param asked the lock that its order has asked for
   * @param known what the CIB has of the resource on the node
   */
  static Element written(Element result, Optional<String> asked, Optional<Element> known) {
    if (asked.isPresent() && !runs(result)) {
      return result.with(LOCK, asked.get());
    }
    boolean locked = known.filter(resource -> !lock(resource).equals(NONE)).isPresent();
    return locked && !foundNothing(result) ? result.with(LOCK, NONE) : result;
  }

  /**
   * An executor's whole history with the locks that the CIB has: the node is back, and they last. A
   * locked resource that the executor has forgotten has no entries, so it is probed.
   */
  static Element kept(Element history, Optional<Element> known) {
    ImmutableMap<String, Element> resources = SeenResult.resources(known);
    Set<String> told = new TreeSet<>(Lists.transform(history.children(), Element::id));
    Stream<Element> forgotten =
        resources.values().stream()
            .filter(resource -> !told.contains(resource.id()) && !lock(resource).equals(NONE))
            .map(resource -> resource.withoutChildren(_ -> true).without(LocalClaim.ATTRIBUTE));
    return history.withChildren(
        Stream.concat(history.children().stream(), forgotten)
            .map(resource -> {
              String lock = lock(resources.getOrDefault(resource.id(), resource));
              return lock.equals(NONE) ? resource : resource.with(LOCK, lock);
            })
            .toList());
  }

  /** The node probes a resource when it is back, before it starts it. */
  private static boolean foundNothing(Element result) {
    return RemoteNodeWriter.last(result)
        .filter(entry ->
            new OperationRecord(entry).task() == Task.MONITOR
                && entry.attribute("rc-code", "").equals("7"))
        .isPresent();
  }

  private static boolean runs(Element result) {
    return result.children("lrm_rsc_op").stream()
        .anyMatch(operation ->
            new OperationRecord(operation).task() == Task.START
                && operation.attribute("rc-code", "").equals("0")
                && operation.id().equals(result.id() + "_last_0"));
  }

  private static String lock(Element resource) {
    return resource.attribute(LOCK, NONE);
  }
}
