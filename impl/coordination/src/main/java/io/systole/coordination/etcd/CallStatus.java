package io.systole.coordination.etcd;

import com.google.common.base.Throwables;
import io.systole.coordination.StoreApiForClient;
import io.systole.coordination.store.StoreError;

/** The final status of a call, with a gRPC code. Clients compare the texts exactly. */
record CallStatus(int code, String text) {
  static final CallStatus OK = new CallStatus(0, "");
  static final CallStatus NO_LEADER = new CallStatus(14, "etcdserver: no leader");
  static final CallStatus UNKNOWN_COMPRESSION =
      new CallStatus(12, "etcdserver: the only compression is gzip");

  static CallStatus of(StoreError error) {
    return new CallStatus(error.code(), "etcdserver: " + error.text());
  }

  static CallStatus of(Throwable failure) {
    return Throwables.getRootCause(failure) instanceof Failure own
        ? new CallStatus(own.code, String.valueOf(own.getMessage()))
        : of(StoreApiForClient.error(failure));
  }

  RuntimeException failure() {
    return new Failure(this);
  }

  private static final class Failure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int code;

    Failure(CallStatus status) {
      super(status.text(), null, false, false);
      this.code = status.code();
    }
  }
}
