package io.systole.cib.edit;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.cib.Cib;
import io.systole.cib.Finding;
import io.systole.cib.check.StructureChecks;
import io.systole.cib.options.NvPair;
import io.systole.xml.Element;

/** Checks that configured elements have their essential attributes and valid references. */
public final class StructureValidator {

  public static final int MAX_FAULTS = 100;

  private StructureValidator() {}

  /** The structural errors of the configuration, at most {@link #MAX_FAULTS}. */
  public static ImmutableList<Finding> check(Cib cib) {
    return faults(cib).stream().limit(MAX_FAULTS).collect(ImmutableList.toImmutableList());
  }

  private static ImmutableList<Finding> faults(Cib cib) {
    return StructureChecks.check(cib.withoutStatus().root());
  }

  /** Refuses a change that adds a structural error. Errors already in the CIB are tolerated. */
  static void refuseNewFaults(Cib before, Cib after) throws EditRefused {
    if (onlyValuesDiffer(before.configuration(), after.configuration())) {
      return;
    }
    ImmutableList<Finding> faults = faults(after);
    if (faults.isEmpty()) {
      return;
    }
    ImmutableSet<String> old =
        faults(before).stream()
            .map(StructureValidator::what)
            .collect(ImmutableSet.toImmutableSet());
    for (Finding fault : faults) {
      if (!old.contains(what(fault))) {
        // XML sent in a message has no line breaks, so "line 1" would not help the user.
        String place = fault.line() <= 1 ? "" : "line " + fault.line() + ": ";
        throw new EditRefused(
            EditRefusalReason.INVALID,
            place + fault.where() + ": " + fault.reason(),
            fault.remedy());
      }
    }
  }

  /**
   * Whether two CIBs differ at most in {@code <nvpair>} values, the status, and the version. The
   * running time depends only on the differences, not on the size of the CIBs.
   */
  public static boolean onlyValuesDiffer(Cib before, Cib after) {
    return CibEdits.lasting(before).equals(CibEdits.lasting(after))
        && onlyValuesDiffer(before.configuration(), after.configuration());
  }

  /** Whether only {@code <nvpair>} values differ. The structure check ignores these values. */
  private static boolean onlyValuesDiffer(Element before, Element after) {
    if (before.equals(after)) {
      return true;
    }
    if (!before.is(after.name())
        || before.children().size() != after.children().size()
        || !before.text().equals(after.text())
        || !alike(before, after)) {
      return false;
    }
    for (int i : before.differingChildren(after)) {
      if (!onlyValuesDiffer(before.children().get(i), after.children().get(i))) {
        return false;
      }
    }
    return true;
  }

  private static boolean alike(Element before, Element after) {
    return (before.is(NvPair.TAG) && before.has("value") && after.has("value"))
        ? before.with("value", "").attributes().equals(after.with("value", "").attributes())
        : before.attributes().equals(after.attributes());
  }

  /** A fault without its line number, which depends on the formatting of the document. */
  private static String what(Finding fault) {
    return fault.where() + ": " + fault.reason();
  }
}
