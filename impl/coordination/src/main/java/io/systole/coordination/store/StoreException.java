package io.systole.coordination.store;

/** A request that is refused. */
public final class StoreException extends Exception {
  private static final long serialVersionUID = 1L;

  private final StoreError error;

  public StoreException(StoreError error) {
    super(error.text(), null, false, false);
    this.error = error;
  }

  public StoreError error() {
    return error;
  }
}
