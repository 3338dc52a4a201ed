package io.systole.cib.xpath;

/** Limits how many XML nodes all XPath expressions of one request may visit. Not thread-safe. */
public final class XPathBudget {

  /**
   * How many XML nodes one request may visit; that many visits take some tenths of a second. A long
   * expression can compare each XML node with many names and values. So each visit of a long
   * expression counts several times.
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
