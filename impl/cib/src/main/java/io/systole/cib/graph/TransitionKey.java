package io.systole.cib.graph;

import com.google.common.base.Strings;
import com.google.common.collect.ComparisonChain;
import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import io.systole.kernel.OcfResult;
import java.util.Optional;

/**
 * Names an action of a transition in Pacemaker's way, {@code ACTION:TRANSITION:TARGETRC:UUID}. The
 * key is sent with the order and comes back with the result, in the CIB.
 *
 * @param action the action's id in the graph
 * @param transition the transition's number
 * @param targetRc the exit status that was expected
 * @param uuid the id of the coordinator process that sent the order. Systole also encodes the epoch
 *     in it, so that the orders of all coordinators can be sequenced without a clock
 */
public record TransitionKey(int action, long transition, int targetRc, String uuid)
    implements Comparable<TransitionKey> {

  /**
   * The middle of the UUID in a transition key, between the DC's id and the epoch. The digits make
   * the UUID a valid one of version 8, the custom format (RFC 9562).
   */
  private static final String EPOCH_MARK = "-8000-8000-";

  /**
   * Builds the UUID part of a transition key from the DC's identity and its epoch.
   *
   * @param coordinator the first two groups of the UUID, such as "1a2b3c4d-5e6f"; unique per
   *     process
   */
  public static String uuid(String coordinator, long epoch) {
    return coordinator + EPOCH_MARK + Strings.padStart(Long.toHexString(epoch), 12, '0');
  }

  /** Parses the output of {@link #toString}. */
  public static Optional<TransitionKey> parse(String text) {
    // The scheduler parses one key per history entry, so avoid needless allocations.
    int transition = text.indexOf(':') + 1;
    int targetRc = text.indexOf(':', transition) + 1;
    int uuid = text.indexOf(':', targetRc) + 1;
    if (transition == 0 || targetRc == 0 || uuid == 0) {
      return Optional.empty();
    }
    Integer action = Ints.tryParse(text.substring(0, transition - 1));
    Long number = Longs.tryParse(text.substring(transition, targetRc - 1));
    Integer expected = Ints.tryParse(text.substring(targetRc, uuid - 1));
    if (action == null || number == null || expected == null) {
      return Optional.empty();
    }
    return Optional.of(new TransitionKey(action, number, expected, text.substring(uuid)));
  }

  /** The UUID without the epoch. All orders of one controller process share this prefix. */
  public String coordinator() {
    int mark = uuid.lastIndexOf(EPOCH_MARK);
    return mark < 0 ? uuid : uuid.substring(0, mark);
  }

  /** The epoch number in the UUID; empty for keys of Pacemaker and older Systole versions. */
  public Optional<Long> epoch() {
    int mark = uuid.lastIndexOf(EPOCH_MARK);
    return mark < 0
        ? Optional.empty()
        : Optional.ofNullable(Longs.tryParse(uuid.substring(mark + EPOCH_MARK.length()), 16));
  }

  /**
   * Whether {@code rc} is the expected exit status. A degraded resource (Pacemaker Administration,
   * "OCF Return Codes": 190 and 191) counts as running.
   */
  public boolean expects(int rc) {
    int healthy = OcfResult.withoutDegradation(rc);
    return healthy == targetRc;
  }

  @Override
  public int compareTo(TransitionKey other) {
    return ComparisonChain.start()
        .compare(transition, other.transition)
        .compare(action, other.action)
        .compare(targetRc, other.targetRc)
        .compare(uuid, other.uuid)
        .result();
  }

  @Override
  public String toString() {
    return action + ":" + transition + ":" + targetRc + ":" + uuid;
  }
}
