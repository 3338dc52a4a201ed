package io.systole.coordination.store;

/** Why a request fails. Clients of etcd compare these texts letter by letter. */
public enum StoreError {
  NO_KEY(3, "key is not provided"),
  KEY_NOT_FOUND(3, "key not found"),
  VALUE_GIVEN(3, "value is provided"),
  LEASE_GIVEN(3, "lease is provided"),
  TOO_MANY_OPERATIONS(3, "too many operations in txn request"),
  DUPLICATE_KEY(3, "duplicate key given in txn request"),
  TOO_LARGE(3, "request is too large"),
  MALFORMED(3, "request is malformed"),
  WRONG_PASSWORD(3, "authentication failed, invalid user ID or password"),
  NO_USER(3, "user name is empty"),
  NO_LEASE(5, "requested lease not found"),
  DENIED(7, "permission denied"),
  FULL(8, "mvcc: database space exceeded"),
  BUSY(8, "too many requests"),
  LEASE_EXISTS(9, "lease already exists"),
  NO_LOGIN(9, "authentication is not enabled"),
  COMPACTED(11, "mvcc: required revision has been compacted"),
  FUTURE(11, "mvcc: required revision is a future revision"),
  LEASE_TOO_LONG(11, "too large lease TTL"),
  UNKNOWN_METHOD(12, "method is not served"),
  /** There is no quorum, or it has changed. A write may have been applied. Clients try again. */
  UNAVAILABLE(14, "request timed out"),
  BAD_TOKEN(16, "invalid auth token");

  private final int code;
  private final String text;

  StoreError(int code, String text) {
    this.code = code;
    this.text = text;
  }

  public int code() {
    return code;
  }

  public String text() {
    return text;
  }

  public void when(boolean condition) throws StoreException {
    if (condition) {
      throw new StoreException(this);
    }
  }
}
