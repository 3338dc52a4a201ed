package io.systole.cib.upgrade;

import com.google.common.collect.ImmutableList;
import io.systole.xml.Element;

/**
 * The result of an upgrade.
 *
 * @param original the CIB before the upgrade
 * @param result the CIB in the newest grammar; the original itself if it needed no change
 * @param changes the changes for the administrator, in the order in which they were made
 * @param text the result as indented XML, with the comments of the original
 */
public record CibUpgradeResult(
    Element original, Element result, ImmutableList<Change> changes, String text) {

  /**
   * One change that the upgrade made.
   *
   * @param step the description of the step that made the change
   * @param text a message that names the element and the change
   */
  public record Change(String step, String text) {

    @Override
    public String toString() {
      return text;
    }
  }

  public boolean isChanged() {
    return !original.equals(result);
  }
}
