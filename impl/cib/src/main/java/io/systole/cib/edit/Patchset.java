package io.systole.cib.edit;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.CibVersion;
import io.systole.xml.Element;

/**
 * The difference between two CIBs, as in Pacemaker's {@code <diff format="2">}. A patchset is
 * applied atomically, and only to a CIB that has the version {@code source}.
 *
 * @param changes the changes in any order. A path names an element of the old tree. A position is
 *     an index in the new tree
 */
public record Patchset(CibVersion source, CibVersion target, ImmutableList<PatchChange> changes) {

  public static final int MAX_CHANGES = 1_000_000;

  /**
   * The patchset that turns {@code before} into {@code after}. Equal subtrees are skipped by their
   * digests, so size and cost depend only on the differences.
   */
  public static Patchset between(Cib before, Cib after) {
    return new Patchset(
        before.version(), after.version(), TreeDiff.between(before.root(), after.root()));
  }

  /**
   * Applies the patchset.
   *
   * @return a CIB of version {@link #target}, or the reason for the refusal
   */
  public EditResult applyTo(Cib cib) {
    try {
      refuseUnlessFor(cib.version());
      Cib after = Cib.of(PatchApplier.apply(cib.root(), changes));
      if (!after.version().equals(target)) {
        return new EditResult.Refused(
            EditRefusalReason.NONSENSE,
            lenientFormat(
                "the patchset says that it leads to version %s, but it leads to %s",
                target, after.version()),
            "make the patchset again");
      }
      return new EditResult.Applied(after, kind(cib, after));
    } catch (EditRefused e) {
      return e.result();
    } catch (CibException e) {
      return new EditResult.Refused(
          EditRefusalReason.INVALID,
          "the result would be no CIB: " + e.getMessage(),
          "make the patchset again");
    }
  }

  /** Applies the changes to a tree, without checking its version. */
  Element appliedTo(Element root) throws EditRefused {
    return PatchApplier.apply(root, changes);
  }

  void refuseUnlessFor(CibVersion version) throws EditRefused {
    if (!version.equals(source)) {
      throw new EditRefused(
          EditRefusalReason.OUTDATED,
          lenientFormat(
              "the patchset is for a CIB of version %s, and this has %s", source, version),
          "make the patchset again from this CIB");
    }
  }

  private static EditResult.Kind kind(Cib before, Cib after) {
    if (after.equals(before)) {
      return EditResult.Kind.NOTHING;
    }
    return after.version().ofConfiguration().equals(before.version().ofConfiguration())
        ? EditResult.Kind.STATUS
        : EditResult.Kind.CONFIGURATION;
  }
}
