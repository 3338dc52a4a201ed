package io.systole.ipc;

/**
 * A failure of local IPC, with its cause and a remedy. The outcome of the request is unknown,
 * except with {@link Kind#FAILED}: then the server has reported that it did not run the request.
 */
public final class IpcException extends Exception {

  private static final long serialVersionUID = 1L;

  /** The kind of failure. Callers use it to decide, for example, whether to try again. */
  public enum Kind {
    /** Nobody listens at the socket. */
    ABSENT,
    /** The peer has refused the connection, or has cut it off. */
    REFUSED,
    /** The peer did not answer or finish its message within the timeout. */
    TIMED_OUT,
    CLOSED,
    /** The queue of outgoing requests is full. */
    BUSY,
    /** A received message violates the protocol. */
    MALFORMED,
    /** The socket cannot be created or used, for example because its path is too long. */
    UNUSABLE,
    /** The request was answered with an error. */
    FAILED
  }

  private final Kind kind;
  private final IpcError error;

  public IpcException(Kind kind, IpcError error) {
    super(error.toString());
    this.kind = kind;
    this.error = error;
  }

  public IpcException(Kind kind, IpcError error, Throwable cause) {
    super(error.toString(), cause);
    this.kind = kind;
    this.error = error;
  }

  public Kind kind() {
    return kind;
  }

  /** Returns the error. For {@link Kind#FAILED}, this is the error that the peer sent. */
  public IpcError error() {
    return error;
  }
}
