package io.systole.scheduler.state;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Ints;
import io.systole.cib.history.OperationRecord;
import io.systole.cib.resources.RemoteConnections;
import io.systole.xml.Element;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The histories of one node. An <em>absence</em> is a history that records only a probe with the
 * result "not running". In a large cluster nearly all histories are absences, so they are parsed
 * only on demand.
 */
final class NodeHistories {

  /** The method {@code absence} returns this if a history has more than a "not running" probe. */
  static final int EVENTFUL = -1;

  private final Element from;
  private final ImmutableList<Element> xml;
  private final int[] absences;
  private final @Nullable RecordedHistory[] read;
  private final ImmutableList<Element> connections;

  /**
   * Indexes the histories of a node without parsing them.
   *
   * @param from the node's element {@code lrm_resources}
   * @param numbering numbers the histories whose only entry is a probe that found nothing. For one
   *     resource, such histories are alike on all nodes, so they share one number
   */
  NodeHistories(Element from, ToIntFunction<Element> numbering) {
    this.from = from;
    this.xml = from.children("lrm_resource");
    this.absences = new int[xml.size()];
    this.read = new RecordedHistory[xml.size()];
    ImmutableList.Builder<Element> found = ImmutableList.builder();
    for (int i = 0; i < absences.length; i++) {
      Element history = xml.get(i);
      absences[i] = isAbsence(history) ? numbering.applyAsInt(history) : EVENTFUL;
      if (history.attribute("type", "").equals("remote")
          && RemoteConnections.isConnection(history)) {
        found.add(history);
      }
    }
    this.connections = found.build();
  }

  private static boolean isAbsence(Element history) {
    if (history.children().size() != 1
        || history.has("shutdown-lock")
        || history.has("container")) {
      return false;
    }
    Element entry = history.children().getFirst();
    return entry.is(OperationRecord.TAG)
        && new OperationRecord(entry).isAbsence()
        && entry.id().endsWith("_last_0");
  }

  @SuppressWarnings("ReferenceEquality") // equality would compute the digest of all histories
  boolean isFrom(Element resources) {
    return from == resources;
  }

  int size() {
    return absences.length;
  }

  int absence(int place) {
    return absences[place];
  }

  RecordedHistory ofAbsence(int number) {
    return get(Ints.indexOf(absences, number));
  }

  RecordedHistory get(int place) {
    RecordedHistory known = read[place];
    if (known == null) {
      known = RecordedHistory.of(xml.get(place));
      read[place] = known;
    }
    return known;
  }

  ImmutableList<Element> connections() {
    return connections;
  }
}
