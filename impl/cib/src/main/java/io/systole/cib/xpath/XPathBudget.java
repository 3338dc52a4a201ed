package io.systole.cib.xpath;

/** The number of node visits left to all expressions of one request. Not thread-safe. */
public final class XPathBudget {

  /**
   * How many elements, attributes and values one request may visit. That takes some tenths of a
   * second. A visit counts several times in an expression with many names and values, since the
   * visited XML node may be compared with each of them.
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
