package io.systole.cluster.corosync;

import com.google.common.collect.ImmutableList;
import io.systole.posix.NativeLibrary;
import java.lang.foreign.Arena;
import java.util.ArrayList;
import java.util.List;

/** Connections to Corosync's quorum and votequorum services, used by one thread. */
final class CorosyncQuorumConnection implements AutoCloseable {

  private static final int MODEL_V1 = 1;
  private static final int TRACK_CURRENT_AND_CHANGES = 3;

  /** The size of {@code quorum_model_v1_data_t}: an API version and two callbacks. */
  private static final int MODEL_BYTES = 3 * Long.BYTES;

  /** {@code struct votequorum_info}: nine numbers and a name of 255 bytes. */
  private static final int INFO_BYTES = 9 * Integer.BYTES + 255 + 1;

  private static final int INFO_NODE = 0;
  private static final int INFO_QUORUM = 6 * Integer.BYTES;

  private static final NativeLibrary QUORUM =
      NativeLibrary.open("libquorum.so.5", CorosyncLibraries.install("libquorum5"));
  private static final NativeFunction INITIALIZE =
      new NativeFunction(QUORUM, "quorum_model_initialize");
  private static final NativeFunction FINALIZE = new NativeFunction(QUORUM, "quorum_finalize");
  private static final NativeFunction FD_GET = new NativeFunction(QUORUM, "quorum_fd_get");
  private static final NativeFunction TRACK_START = new NativeFunction(QUORUM, "quorum_trackstart");
  private static final NativeFunction DISPATCH = new NativeFunction(QUORUM, "quorum_dispatch");

  private static final NativeLibrary VOTES =
      NativeLibrary.open("libvotequorum.so.8", CorosyncLibraries.install("libvotequorum8"));
  private static final NativeFunction VOTES_INITIALIZE =
      new NativeFunction(VOTES, "votequorum_initialize");
  private static final NativeFunction VOTES_FINALIZE =
      new NativeFunction(VOTES, "votequorum_finalize");
  private static final NativeFunction VOTES_INFO = new NativeFunction(VOTES, "votequorum_getinfo");

  /**
   * Collects the quorum reports from the callback, which runs on the thread that calls {@code
   * dispatch}. Each thread has its own list, so all connections can use the same callback.
   */
  private static final ThreadLocal<List<News>> NEWS = ThreadLocal.withInitial(ArrayList::new);

  private static final NativeBuffer CALLBACKS = callbacks();

  /** An empty {@code votequorum_callbacks_t}. It has to exist because the library might read it. */
  private static final NativeBuffer NO_VOTE_CALLBACKS =
      NativeBuffer.of(Arena.global(), 3 * Long.BYTES);

  private final Arena arena = Arena.ofConfined();
  private final long handle;
  private final long votes;
  private final int fd;

  /** Corosync's report whether a ring has quorum. The first two fields identify the ring. */
  record News(int creator, long sequence, boolean quorate) {}

  /**
   * Registers only the callback for quorum. No callback for the node list is needed here: each
   * group receives the node list on its own connection, in order with its messages.
   */
  private static NativeBuffer callbacks() {
    NativeBuffer model = NativeBuffer.of(Arena.global(), MODEL_BYTES);
    model
        .bytes()
        .putInt(0, MODEL_V1)
        .putLong(8, NativeCallback.of(CorosyncQuorumConnection::onQuorum));
    return model;
  }

  private CorosyncQuorumConnection() throws CorosyncException {
    NativeBuffer pointer = NativeBuffer.of(arena, Long.BYTES);
    NativeBuffer number = NativeBuffer.of(arena, Integer.BYTES);
    try {
      INITIALIZE.check(pointer.address(), MODEL_V1, CALLBACKS.address(), number.address());
      handle = pointer.bytes().getLong(0);
      FD_GET.check(handle, number.address());
      fd = number.bytes().getInt(0);
      VOTES_INITIALIZE.check(pointer.address(), NO_VOTE_CALLBACKS.address());
      votes = pointer.bytes().getLong(0);
      TRACK_START.check(handle, TRACK_CURRENT_AND_CHANGES);
    } catch (CorosyncException e) {
      arena.close();
      throw e;
    }
  }

  /** Preloads the libraries and the classes by opening and closing a connection. */
  static void load() throws CorosyncException {
    try (CorosyncQuorumConnection tried = open()) {
      int _ = tried.fd();
    }
  }

  /** Connects, and subscribes to the current state and its changes. */
  static CorosyncQuorumConnection open() throws CorosyncException {
    return new CorosyncQuorumConnection();
  }

  int fd() {
    return fd;
  }

  ImmutableList<News> dispatch() throws CorosyncException {
    try {
      boolean _ = DISPATCH.attempt(handle, CorosyncLibraries.DISPATCH_ALL);
      return ImmutableList.copyOf(NEWS.get());
    } finally {
      NEWS.get().clear();
    }
  }

  int votesNeeded() throws CorosyncException {
    return Math.max(1, info(INFO_QUORUM));
  }

  int localNode() throws CorosyncException {
    return info(INFO_NODE);
  }

  private int info(int field) throws CorosyncException {
    try (Arena call = Arena.ofConfined()) {
      NativeBuffer info = NativeBuffer.of(call, INFO_BYTES);
      VOTES_INFO.check(votes, 0, info.address());
      return info.bytes().getInt(field);
    }
  }

  @Override
  public void close() {
    int _ = VOTES_FINALIZE.call(votes);
    int _ = FINALIZE.call(handle);
    arena.close();
  }

  private static void onQuorum(NativeCallback.Arguments given) {
    long _ = given.word(); // the handle
    boolean quorate = given.number() != 0;
    NativeCallback.RingId ring = given.ring();
    NEWS.get().add(new News(ring.creator(), ring.sequence(), quorate));
  }
}
