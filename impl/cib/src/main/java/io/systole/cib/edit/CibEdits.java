package io.systole.cib.edit;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.CibVersion;
import io.systole.cib.xpath.XPathBudget;
import io.systole.xml.Element;
import java.util.Map;

/** Applies edits to a CIB atomically. Equal edits on equal CIBs give equal results. */
public final class CibEdits {

  public static final int MAX_EDITS = 10_000;

  /** The attributes of {@code <cib>} that report the cluster's state, and so count as status. */
  static final ImmutableSortedSet<String> NOTED =
      ImmutableSortedSet.of("cib-last-written", "dc-uuid", "execution-date", "have-quorum");

  static final ImmutableSortedSet<String> VERSION =
      ImmutableSortedSet.of("admin_epoch", "epoch", "num_updates");

  /** The greatest admin_epoch or epoch that an edit may set. It leaves room for increments. */
  private static final long MAX_ASKED_FOR = CibVersion.MAX / 2;

  private CibEdits() {}

  /**
   * Applies {@code edits} in order. A configuration change raises the CIB's {@code epoch} by one
   * and sets num_updates to 0. A status change raises num_updates by one. An edit may also set a
   * greater admin_epoch or epoch itself. If nothing changes, the version stays.
   *
   * <p>A change that would add an error to the configuration (see {@link StructureValidator}) is
   * refused.
   */
  public static EditResult apply(Cib cib, ImmutableList<CibEdit> edits) {
    return apply(cib, edits, CibEdits::edited);
  }

  /**
   * Applies edits to a CIB from which access lists have removed the hidden elements. References are
   * not checked, because they may lead to hidden elements. The version is not raised.
   */
  public static EditResult applyToPart(Cib part, ImmutableList<CibEdit> edits) throws CibException {
    try {
      return new EditResult.Applied(
          Cib.of(edited(part.root(), edits)), EditResult.Kind.CONFIGURATION);
    } catch (EditRefused e) {
      return e.result();
    }
  }

  @FunctionalInterface
  interface Editor {

    Element edit(Element root, ImmutableList<CibEdit> edits) throws EditRefused, CibException;
  }

  static EditResult apply(Cib cib, ImmutableList<CibEdit> edits, Editor editor) {
    if (edits.size() > MAX_EDITS) {
      return new EditResult.Refused(
          EditRefusalReason.NONSENSE,
          lenientFormat(
              "the change has %s edits, and at most %s are allowed", edits.size(), MAX_EDITS),
          "make it in several changes");
    }
    try {
      boolean bumped = edits.stream().anyMatch(CibEdit.Bump.class::isInstance);
      return finish(cib, Cib.of(editor.edit(cib.root(), edits)), bumped);
    } catch (CibException e) {
      return new EditResult.Refused(
          EditRefusalReason.INVALID,
          "the result would be no CIB: " + e.getMessage(),
          "correct the change");
    } catch (EditRefused e) {
      return e.result();
    }
  }

  static Element edited(Element root, ImmutableList<CibEdit> edits)
      throws EditRefused, CibException {
    Element edited = root;
    XPathBudget budget = new XPathBudget();
    for (CibEdit edit : edits) {
      edited = CibEditor.apply(edited, edit, budget);
    }
    return edited;
  }

  private static EditResult finish(Cib before, Cib after, boolean bumped) throws EditRefused {
    CibVersion asked = after.version().ofConfiguration();
    CibVersion current = before.version().ofConfiguration();
    int newer = asked.compareTo(current);
    if (newer < 0) {
      throw new EditRefused(
          EditRefusalReason.OUTDATED,
          lenientFormat("version %s is older than the CIB's, which is %s", asked, before.version()),
          "query the CIB again and repeat the change on it");
    }
    if (newer > 0 && Math.max(asked.adminEpoch(), asked.epoch()) > MAX_ASKED_FOR) {
      throw new EditRefused(
          EditRefusalReason.NONSENSE,
          lenientFormat("version %s has a number greater than %s", asked, MAX_ASKED_FOR),
          "choose a smaller one");
    }
    if (newer > 0 || bumped || !sameConfiguration(before, after)) {
      StructureValidator.refuseNewFaults(before, after);
      CibVersion version = newer > 0 ? asked : current.afterConfigurationChange();
      return new EditResult.Applied(after.withVersion(version), EditResult.Kind.CONFIGURATION);
    }
    if (!sameStatus(before, after)) {
      return new EditResult.Applied(
          after.withVersion(before.version().afterStatusChange()), EditResult.Kind.STATUS);
    }
    return new EditResult.Applied(before, EditResult.Kind.NOTHING);
  }

  private static boolean sameConfiguration(Cib before, Cib after) {
    return before.configurationDigest().equals(after.configurationDigest())
        && lasting(before).equals(lasting(after));
  }

  private static boolean sameStatus(Cib before, Cib after) {
    return before.status().equals(after.status()) && noted(before).equals(noted(after));
  }

  /** The XML attributes of {@code <cib>}, minus version numbers and status such as dc-uuid. */
  static Map<String, String> lasting(Cib cib) {
    return Maps.filterKeys(
        cib.root().attributes(), name -> !NOTED.contains(name) && !VERSION.contains(name));
  }

  private static Map<String, String> noted(Cib cib) {
    return Maps.filterKeys(cib.root().attributes(), NOTED::contains);
  }

  static Element keepNotes(Element root, Element newRoot) {
    Element kept = newRoot;
    for (String name : NOTED) {
      kept =
          root.attribute(name).isPresent()
              ? kept.with(name, root.attribute(name, ""))
              : kept.without(name);
    }
    return kept;
  }
}
