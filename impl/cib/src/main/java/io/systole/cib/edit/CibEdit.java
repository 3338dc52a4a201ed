package io.systole.cib.edit;

import io.systole.xml.Element;
import java.util.Optional;

/**
 * One change of a CIB, as data: the same edit applied to equal CIBs gives equal CIBs on every node.
 * The meanings are those of Pacemaker's {@code cibadmin}. A section is {@code configuration},
 * {@code crm_config}, {@code nodes}, {@code resources}, {@code constraints}, {@code rsc_defaults},
 * {@code op_defaults}, {@code fencing-topology}, {@code acls}, {@code tags}, {@code alerts} or
 * {@code status}; the empty string is the whole CIB.
 */
public sealed interface CibEdit {

  /** The section that the edit applies to; the empty string for the whole CIB. */
  String section();

  /**
   * Adds {@code element} to the section as a new child; refused if its id is taken. If {@code
   * element} has the section's own tag, all its children are added instead.
   */
  record Create(String section, Element element) implements CibEdit {}

  /**
   * Merges {@code fragment} into the element with the same tag and id. A fragment without an id
   * matches by tag alone. The edit sets the fragment's attributes, and merges its children
   * likewise.
   *
   * @param fragment the section's own element, a child of the section, or a descendant with an id
   * @param create whether an element without a match is added; otherwise the edit is refused
   */
  record Modify(String section, Element fragment, boolean create) implements CibEdit {}

  /**
   * Replaces the section, or the section's element with the same name and id, by {@code element}.
   *
   * <p>Replacing the whole CIB keeps the current status, because an old status would lack the
   * latest operations. A replacement with a lower admin_epoch and epoch than the current CIB is
   * refused, because somebody has changed the CIB in the meantime.
   */
  record Replace(String section, Element element) implements CibEdit {}

  /**
   * Removes the elements of the section, at any depth, that have {@code pattern}'s name and all of
   * its attributes. It is not an error if no element matches.
   */
  record Delete(String section, Element pattern) implements CibEdit {}

  /**
   * Edits the first element that an XPath matches. No match is an error, except for a deletion.
   *
   * @param path an XPath expression that selects elements of the whole CIB
   * @param way the kind of edit
   * @param element the replacement, the fragment to merge or the new child; empty for a deletion
   * @param all whether a deletion removes all matches
   */
  record At(String path, Way way, Optional<Element> element, boolean all) implements CibEdit {

    public enum Way {
      CREATE,
      MODIFY,
      REPLACE,
      DELETE
    }

    @Override
    public String section() {
      return "";
    }
  }

  /**
   * Applies a patchset to the whole CIB; refused unless the CIB has the patchset's source version
   * and all elements that the patchset changes.
   */
  record Patch(Patchset patchset) implements CibEdit {
    @Override
    public String section() {
      return "";
    }
  }

  /** Empties the configuration. The status stays, because running resources must be stopped. */
  record Erase() implements CibEdit {
    @Override
    public String section() {
      return "";
    }
  }

  /** Raises the CIB's attribute {@code epoch} and changes nothing else. */
  record Bump() implements CibEdit {
    @Override
    public String section() {
      return "";
    }
  }
}
