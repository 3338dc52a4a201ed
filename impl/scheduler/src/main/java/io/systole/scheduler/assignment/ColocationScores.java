package io.systole.scheduler.assignment;

import io.systole.cib.values.Score;
import io.systole.scheduler.preferences.Colocation;
import io.systole.scheduler.preferences.Scores;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.ResourceStatus;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Adds the preferences of colocated resources to a score table, transitively. Each is weighted by
 * the strength of its colocation.
 */
final class ColocationScores {

  private static final double FULL = Score.INFINITY;

  /**
   * Limits the colocations to follow from a resource that is marked in {@code represented}. Without
   * this limit, each resource in a long chain of colocations would walk the whole chain.
   */
  private static final int NEAR = 200;

  private final AssignmentBuilder assignment;
  private final Colocations colocations;
  private final boolean[] hearing;

  /** Marks each A whose scores were already added in full to B, through a colocation "A with B". */
  private final boolean[] represented;

  /** The usual limit on colocations to follow from one resource: n of them can form 2^n paths. */
  private final int far;

  ColocationScores(AssignmentBuilder assignment, Colocations colocations) {
    this.assignment = assignment;
    this.colocations = colocations;
    this.hearing = new boolean[assignment.scores.length];
    this.represented = new boolean[assignment.scores.length];
    this.far =
        NEAR
            + 2
                * assignment.cluster.resources().stream()
                    .mapToInt(resource -> assignment.preferences.dependents(resource).size())
                    .sum();
  }

  /**
   * The options for collecting scores along colocations "A with B".
   *
   * @param primaries whether to go from A to B, instead of from B to A
   * @param nonNegative whether to keep scores from turning negative
   * @param active whether to ignore the first colocation if it would ban every node
   */
  record Mode(boolean primaries, boolean nonNegative, boolean active) {
    static final Mode DEPENDENTS = new Mode(false, false, false);
    static final Mode PRIMARIES = new Mode(true, false, false);
  }

  /**
   * Marks a positive score that colocations would turn negative. After all scores are added, the
   * marker becomes 1, the lowest positive score. So the node stays usable.
   */
  private static final int NEAR_NOTHING = -Score.INFINITY - 1;

  Scores withPrimaries(Resource resource) {
    return new Walk(Mode.PRIMARIES, NEAR, false).from(resource, null, null, 1);
  }

  /** For a colocation "A with B", adds the preferences of A to the scores of B. */
  void addDependent(Colocation colocation, Resource primary) {
    if (!influences(colocation)) {
      return;
    }
    double factor = colocation.score() / FULL;
    // If B in "A with B" is a clone, keep its scores from turning negative. A negative score would
    // forbid the node, and the clone would lose its instance there.
    Mode mode = new Mode(false, primary.isClone(), true);
    Walk walk = new Walk(mode, represented[primary.index()] ? NEAR : far, true);
    assignment.scores(
        primary, walk.from(colocation.dependent(), assignment.scores(primary), colocation, factor));
  }

  boolean influences(Colocation colocation) {
    ResourceStatus primary = colocation.primary().status();
    if (colocation.dependent().maybeNested()
        && !primary.failed()
        && primary.running().size() == 1) {
      // The dependent is the connection to a bundle's container. Never move a healthy container
      // just because the connection prefers another node.
      return false;
    }
    return colocation.influence()
        || (primary.running().isEmpty()
            && assignment.preferences.duties().goal(colocation.primary()).isEmpty());
  }

  /** Returns a copy of the score table with the source resource's preferences added. */
  Scores addInfluence(
      Resource source, Scores table, Colocation colocation, double factor, Mode mode) {
    return new Walk(mode, far, false).from(source, table, colocation, factor);
  }

  /** One search along colocations. It has its own stack, since a chain may be very long. */
  private final class Walk {
    private final Deque<Visit> path = new ArrayDeque<>();
    private final Mode mode;
    private final boolean represents;
    private int stepsLeft;

    Walk(Mode mode, int steps, boolean represents) {
      this.mode = mode;
      this.stepsLeft = steps;
      this.represents = represents;
    }

    Scores from(
        Resource source, @Nullable Scores table, @Nullable Colocation colocation, double factor) {
      Resource first = speaker(source, mode.primaries() && table == null);
      Scores heard = table == null ? assignment.scores(first).copy() : table.copy();
      if (!canSpeak(first)) {
        return heard;
      }
      if (table != null && colocation != null) {
        addMatching(heard, first, colocation, factor, mode.nonNegative());
      }
      if (assignment.anyAvailable(heard)) {
        enter(first, factor);
      } else if (mode.active() && table != null) {
        return table;
      } else {
        settle(heard, mode);
      }
      while (!path.isEmpty()) {
        heard = step(heard);
      }
      return heard;
    }

    private void enter(Resource source, double factor) {
      hearing[source.index()] = true;
      represented[source.index()] |= represents && factor >= 1;
      List<Colocation> next =
          mode.primaries() ? colocations.thisWith(source) : colocations.withThis(source);
      path.push(new Visit(source, factor, next.iterator()));
    }

    /**
     * Takes one step of a depth-first search along colocations. A colocation is skipped if its
     * scores would ban all nodes.
     */
    private Scores step(Scores table) {
      Visit visit = path.element();
      if (!visit.next.hasNext() || stepsLeft == 0 || visit.factor == 0) {
        settle(table, mode);
        hearing[path.pop().source.index()] = false;
        return table;
      }
      stepsLeft--;
      Colocation colocation = visit.next.next();
      Resource other =
          speaker(mode.primaries() ? colocation.primary() : colocation.dependent(), false);
      if (!canSpeak(other) || !(mode.primaries() || influences(colocation))) {
        return table;
      }
      double factor = visit.factor * colocation.score() / FULL;
      Scores heard = table.copy();
      addMatching(heard, other, colocation, factor, mode.nonNegative());
      if (!assignment.anyAvailable(heard)) {
        return table;
      }
      enter(other, factor);
      return heard;
    }
  }

  private record Visit(Resource source, double factor, Iterator<Colocation> next) {}

  /**
   * Returns the member whose scores stand for a group: the last if the flag is set, else the first.
   * Only the last member leads to all the group's dependencies, as it depends on all other members.
   */
  private static Resource speaker(Resource source, boolean itself) {
    if (!source.isGroup() || source.children().isEmpty()) {
      return source;
    }
    return itself ? source.children().getLast() : source.children().getFirst();
  }

  private boolean canSpeak(Resource speaker) {
    return !speaker.isGroup() && !hearing[speaker.index()];
  }

  private static void settle(Scores table, Mode mode) {
    for (int i = 0; mode.nonNegative() && i < table.size(); i++) {
      if (table.has(i) && table.get(i) == NEAR_NOTHING) {
        table.set(i, 1);
      }
    }
  }

  private void addMatching(
      Scores table, Resource source, Colocation colocation, double factor, boolean nonNegative) {
    int only = -1;
    int allowed = 0;
    Scores wishes = wishes(source, colocation);
    for (int i = 0; i < wishes.size(); i++) {
      if (wishes.has(i) && wishes.get(i) >= 0) {
        allowed++;
        only = i;
      }
    }
    boolean oneOnly = allowed == 1 && only >= 0;
    for (int i = 0; i < table.size(); i++) {
      if (!table.has(i) || table.get(i) == NEAR_NOTHING) {
        continue;
      }
      int wish = best(wishes, colocation, assignment.node(i));
      if (factor < 0 && wish < 0 && (!oneOnly || colocation.primary().stickiness() >= -wish)) {
        // In "A away from B", a node that A dislikes would attract B. Allow that only if A has just
        // one allowed node, and A's dislike is stronger than B's stickiness.
        continue;
      }
      int sum = Score.add(weighted(wish, factor), table.get(i));
      if (nonNegative && sum < 0 && table.get(i) > 0) {
        table.set(i, NEAR_NOTHING);
      } else if (!nonNegative || sum >= 0 || table.get(i) != 0) {
        table.set(i, sum);
      }
    }
  }

  private Scores wishes(Resource source, Colocation colocation) {
    boolean itself = colocation.explicit() && colocation.dependent() == source;
    Scores own = assignment.scores(source);
    return itself ? assignment.preferences.withGroupLocations(source, own) : own;
  }

  private static int weighted(int wish, double factor) {
    double product = factor * wish;
    long rounded = (long) (product < 0 ? product - 0.5 : product + 0.5);
    if (rounded == 0 && wish != 0 && factor != 0) {
      // A preference is never rounded to zero, however weak it is.
      return factor > 0 ? 1 : -1;
    }
    return Score.clamp(rounded);
  }

  private int best(Scores wishes, Colocation colocation, Node there) {
    Node node = assignment.physicalNode(there);
    if (node == null) {
      return -Score.INFINITY;
    }
    if (colocation.byName()) {
      boolean counts = wishes.has(node.index()) && assignment.available(node);
      return counts ? wishes.get(node.index()) : -Score.INFINITY;
    }
    Optional<String> value = node.attribute(colocation.attribute());
    int best = -Score.INFINITY;
    for (Node other : assignment.cluster.nodes()) {
      boolean counts =
          wishes.has(other.index())
              && assignment.available(other)
              && other.attribute(colocation.attribute()).equals(value);
      if (counts) {
        best = Math.max(best, wishes.get(other.index()));
      }
    }
    return best;
  }
}
