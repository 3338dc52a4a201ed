package io.systole.scheduler.display;

/** A list whose header is written with its first entry, so an empty list prints nothing. */
final class ListHiddenIfEmpty {

  private final NestedListWriter out;
  private final String header;
  private final boolean apart;
  private boolean open;

  /**
   * @param apart whether a blank line comes before the list
   */
  ListHiddenIfEmpty(NestedListWriter out, String header, boolean apart) {
    this.out = out;
    this.header = header;
    this.apart = apart;
  }

  /** Returns the writer for the next entry. The first call also writes the header. */
  NestedListWriter entry() {
    if (!open) {
      if (apart) {
        out.blank();
      }
      out.begin(header);
      open = true;
    }
    return out;
  }

  /** Ends the list. Returns whether it had begun. */
  boolean end() {
    if (open) {
      out.end();
    }
    return open;
  }
}
