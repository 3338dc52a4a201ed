package io.systole.xml;

import com.google.common.collect.ImmutableList;
import com.google.common.math.IntMath;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The digest and height of many children, kept as a tree of groups (a Merkle tree). When one of ten
 * thousand siblings changes, only a few groups are computed again.
 */
final class ChildMerkleTree {

  /** The size of a group. Up to this many children are hashed without groups. */
  static final int FEW = 32;

  private final List<Element> children;

  /** The groups of each level, from the groups of children up to the single top group. */
  private final Sum[][] levels;

  private ChildMerkleTree(List<Element> children, Sum[][] levels) {
    this.children = children;
    this.levels = levels;
  }

  /** The digest and height of a group of children. */
  private record Sum(Digest digest, int height) {}

  /** Builds the tree, and reuses the digest of each group that is the same in {@code earlier}. */
  static ChildMerkleTree of(List<Element> children, @Nullable ChildMerkleTree earlier) {
    int depth = 0;
    for (int count = groups(children.size()); count > 1; count = groups(count)) {
      depth++;
    }
    ChildMerkleTree made = new ChildMerkleTree(children, new Sum[depth + 1][]);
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

  /** Whether {@code others} holds the very same objects at the indexes that a group covers. */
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
   * The indexes of the children that may differ in {@code others}: all children of each group whose
   * digests differ. Both trees must have the same number of children.
   */
  ImmutableList<Integer> differing(ChildMerkleTree others) {
    ImmutableList.Builder<Integer> places = ImmutableList.builder();
    differing(others, levels.length - 1, 0, places);
    return places.build();
  }

  private void differing(
      ChildMerkleTree others, int level, int group, ImmutableList.Builder<Integer> places) {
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

  /** The index after the last member of a group. */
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

  /** The greatest height of a child. */
  int height() {
    return levels[levels.length - 1][0].height();
  }
}
