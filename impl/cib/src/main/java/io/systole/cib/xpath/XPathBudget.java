package io.systole.cib.xpath;

/** The number of node visits left to all expressions of one request. Not thread-safe. */
public final class XPathBudget {

  /**
   * How many elements, attributes and values one request may visit, which takes some tenths of a
   * second. In an expression with many names and values each visit counts several times, because
   * the visited XML node may be compared with every name and value.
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
