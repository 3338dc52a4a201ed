package io.systole.cib.xpath;

/** Limits how many XML nodes all XPath expressions of one request may visit. Not thread-safe. */
public final class XPathBudget {

  /**
   * The most XML nodes that one request may visit; that takes some tenths of a second. A long XPath
   * expression does more work per XML node, so one visit then counts as several.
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
