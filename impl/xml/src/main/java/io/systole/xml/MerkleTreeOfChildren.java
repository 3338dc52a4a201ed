package io.systole.xml;

import com.google.common.collect.ImmutableList;
import com.google.common.math.IntMath;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Hashes an element's many children in groups, then those groups in groups, and so on (a Merkle
 * tree). When one of ten thousand children changes, only a few groups are hashed again. The tree
 * also caches the children's greatest nesting depth.
 */
final class MerkleTreeOfChildren {

  /** How many children one tree node covers. An element with no more than this needs no tree. */
  static final int FEW = 32;

  private final List<Element> children;

  /** The digests by level. Level 0 has one per group of children; the top level has just one. */
  private final Sum[][] levels;

  private MerkleTreeOfChildren(List<Element> children, Sum[][] levels) {
    this.children = children;
    this.levels = levels;
  }

  /** A node of the tree: the digest of the children below it, and their greatest nesting depth. */
  private record Sum(Digest digest, int height) {}

  /** Builds the tree. Digests of unchanged ranges of children are taken from {@code earlier}. */
  static MerkleTreeOfChildren of(List<Element> children, @Nullable MerkleTreeOfChildren earlier) {
    int depth = 0;
    for (int count = groups(children.size()); count > 1; count = groups(count)) {
      depth++;
    }
    MerkleTreeOfChildren made = new MerkleTreeOfChildren(children, new Sum[depth + 1][]);
    for (int level = 0; level <= depth; level++) {
      List<?> members = made.members(level);
      Sum[] sums = new Sum[groups(members.size())];
      for (int group = 0; group < sums.length; group++) {
        sums[group] =
            earlier != null && earlier.hasGroupOf(members, level, group)
                ? earlier.levels[level][group]
                : made.sum(level, group);
      }
      made.levels[level] = sums;
    }
    return made;
  }

  @SuppressWarnings("ReferenceEquality") // equality would compute the digests
  boolean isOf(List<Element> others) {
    return children == others;
  }

  private List<?> members(int level) {
    return level == 0 ? children : Arrays.asList(levels[level - 1]);
  }

  /** Whether one hashed range of children is unchanged, so that its digest can be reused. */
  @SuppressWarnings("ReferenceEquality") // equality would compute the digests
  private boolean hasGroupOf(List<?> others, int level, int group) {
    if (level >= levels.length) {
      return false;
    }
    List<?> mine = members(level);
    int end = end(group, others.size());
    if (end != end(group, mine.size())) {
      return false;
    }
    for (int i = group * FEW; i < end; i++) {
      if (mine.get(i) != others.get(i)) {
        return false;
      }
    }
    return true;
  }

  /**
   * The positions of the children that may differ in {@code others}. Ranges of children with equal
   * digests are left out. Both trees must have the same number of children.
   */
  ImmutableList<Integer> differing(MerkleTreeOfChildren others) {
    ImmutableList.Builder<Integer> places = ImmutableList.builder();
    differing(others, levels.length - 1, 0, places);
    return places.build();
  }

  private void differing(
      MerkleTreeOfChildren others, int level, int group, ImmutableList.Builder<Integer> places) {
    if (levels[level][group].digest().equals(others.levels[level][group].digest())) {
      return;
    }
    int end = end(group, members(level).size());
    for (int i = group * FEW; i < end; i++) {
      if (level == 0) {
        places.add(i);
      } else {
        differing(others, level - 1, i, places);
      }
    }
  }

  private static int groups(int members) {
    return IntMath.divide(members, FEW, RoundingMode.CEILING);
  }

  private static int end(int group, int members) {
    return Math.min((group + 1) * FEW, members);
  }

  private Sum sum(int level, int group) {
    DigestInput input = new DigestInput();
    int height = 0;
    int end = end(group, members(level).size());
    for (int i = group * FEW; i < end; i++) {
      input.put(level == 0 ? children.get(i).digest() : levels[level - 1][i].digest());
      height =
          Math.max(height, level == 0 ? children.get(i).height() : levels[level - 1][i].height());
    }
    return new Sum(input.digest(), height);
  }

  Digest digest() {
    return levels[levels.length - 1][0].digest();
  }

  /** The greatest nesting depth among the children. */
  int height() {
    return levels[levels.length - 1][0].height();
  }
}
