package io.systole.cib.xpath;

/** Limits how many XML nodes all XPath expressions of one request may visit. Not thread-safe. */
public final class XPathBudget {

  /**
   * How many XML nodes one request may visit. Reaching this limit takes some tenths of a second.
   * For a long expression each visit counts several times, because the XML node might be compared
   * with every name and value in the expression.
   */
  public static final long MAX_VISITS = 2_000_000;

  private long left = MAX_VISITS;

  void spend(long visits) {
    left -= visits;
    if (left < 0) {
      throw new XPathNode.TooFar();
    }
  }
}
