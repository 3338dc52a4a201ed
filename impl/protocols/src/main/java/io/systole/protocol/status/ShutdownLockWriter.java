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
 * Records in a node's history which resources stay locked to the node after its clean shutdown
 * (Pacemaker Explained, cluster options, {@code shutdown-lock}). The scheduler sends the start time
 * of the lock with the order to stop the resource. The lock ends when the resource does anything
 * else on the node.
 */
final class ShutdownLockWriter {

  private static final String LOCK = LedgerEntry.LOCK;
  private static final String NONE = "0";

  private ShutdownLockWriter() {}

  /**
   * Sets or clears the shutdown lock in the result of an operation.
   *
   * @param result an {@code <lrm_resource>}
   * @param asked the lock's start time, if the operation's order has requested a lock
   * @param known the resource's history on the node, as the CIB has it
   */
  static Element written(Element result, Optional<String> asked, Optional<Element> known) {
    if (asked.isPresent() && !runs(result)) {
      return result.with(LOCK, asked.get());
    }
    boolean locked = known.filter(resource -> !lock(resource).equals(NONE)).isPresent();
    return locked && !foundNothing(result) ? result.with(LOCK, NONE) : result;
  }

  /**
   * Copies the CIB's shutdown locks into the history that an executor reports, so that the locks
   * survive when the node rejoins. A locked resource that the executor has forgotten is added with
   * only its lock. The scheduler then still probes that resource, as it should.
   */
  static Element kept(Element history, Optional<Element> known) {
    ImmutableMap<String, Element> resources = ResultInCib.resources(known);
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
