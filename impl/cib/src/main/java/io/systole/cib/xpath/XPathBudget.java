package io.systole.cib.xpath;

/** The number of node visits left to all expressions of one request. Not thread-safe. */
public final class XPathBudget {

  /**
   * The most visits of elements, attributes and values, which take some tenths of a second. In an
   * expression with many parts each visit costs more, since a node may be compared with every part.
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
