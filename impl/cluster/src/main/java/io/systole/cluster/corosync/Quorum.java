package io.systole.cluster.corosync;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import com.google.common.collect.ImmutableList;
import io.systole.posix.Library;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandles;
import java.util.ArrayList;
import java.util.List;

/** Connections to Corosync's quorum and votequorum services, used by one thread. */
final class Quorum implements AutoCloseable {

  private static final int MODEL_V1 = 1;
  private static final int TRACK_CURRENT_AND_CHANGES = 3;

  /** {@code quorum_model_v1_data_t}. */
  private static final MemoryLayout MODEL =
      MemoryLayout.structLayout(JAVA_INT, MemoryLayout.paddingLayout(4), ADDRESS, ADDRESS);

  /** {@code struct votequorum_info}: nine numbers and a name of 255 bytes. */
  private static final long INFO_BYTES = 9 * Integer.BYTES + 255 + 1;

  private static final long INFO_QUORUM = 6 * Integer.BYTES;

  private static final FunctionDescriptor ON_QUORUM =
      FunctionDescriptor.ofVoid(JAVA_LONG, JAVA_INT, Handles.RING_ID, JAVA_INT, ADDRESS);

  private static final Library QUORUM =
      Library.open("libquorum.so.5", Handles.install("libquorum5"));
  private static final WordFunction INITIALIZE =
      new WordFunction(QUORUM, "quorum_model_initialize");
  private static final WordFunction FINALIZE = new WordFunction(QUORUM, "quorum_finalize");
  private static final WordFunction FD_GET = new WordFunction(QUORUM, "quorum_fd_get");
  private static final WordFunction TRACK_START = new WordFunction(QUORUM, "quorum_trackstart");
  private static final WordFunction DISPATCH = new WordFunction(QUORUM, "quorum_dispatch");

  private static final Library VOTES =
      Library.open("libvotequorum.so.8", Handles.install("libvotequorum8"));
  private static final WordFunction VOTES_INITIALIZE =
      new WordFunction(VOTES, "votequorum_initialize");
  private static final WordFunction VOTES_FINALIZE = new WordFunction(VOTES, "votequorum_finalize");
  private static final WordFunction VOTES_INFO = new WordFunction(VOTES, "votequorum_getinfo");

  /** Callbacks run on the thread that dispatches, so one set of them serves all connections. */
  private static final ThreadLocal<List<News>> NEWS = ThreadLocal.withInitial(ArrayList::new);

  private static final MemorySegment CALLBACKS = callbacks();

  private final Arena arena = Arena.ofConfined();
  private final long handle;
  private final long votes;
  private final int fd;

  /**
   * What Corosync says of a ring's quorum.
   *
   * @param sequence of the ring
   */
  record News(int creator, long sequence, boolean quorate) {}

  /** The list of nodes has no callback: groups receive it in order with their messages. */
  private static MemorySegment callbacks() {
    MemorySegment model = Arena.global().allocate(MODEL);
    model.set(JAVA_INT, 0, MODEL_V1);
    model.set(ADDRESS, 8, Library.callback(MethodHandles.lookup(), "onQuorum", ON_QUORUM));
    return model;
  }

  private Quorum() throws CorosyncException {
    MemorySegment pointer = arena.allocate(JAVA_LONG);
    MemorySegment number = arena.allocate(JAVA_INT);
    try {
      INITIALIZE.check(pointer.address(), MODEL_V1, CALLBACKS.address(), number.address());
      handle = pointer.get(JAVA_LONG, 0);
      FD_GET.check(handle, number.address());
      fd = number.get(JAVA_INT, 0);
      VOTES_INITIALIZE.check(pointer.address());
      votes = pointer.get(JAVA_LONG, 0);
      TRACK_START.check(handle, TRACK_CURRENT_AND_CHANGES);
    } catch (CorosyncException e) {
      arena.close();
      throw e;
    }
  }

  /** Loads what a connection needs. */
  static void load() throws CorosyncException {
    try (Quorum tried = open()) {
      int _ = tried.fd();
    }
  }

  /** Connects, and asks to be told of the present state and of changes. */
  static Quorum open() throws CorosyncException {
    return new Quorum();
  }

  /** Readable when there is something to dispatch. */
  int fd() {
    return fd;
  }

  /** All that has come since the last call. */
  ImmutableList<News> dispatch() throws CorosyncException {
    try {
      boolean _ = DISPATCH.attempt(handle, Handles.DISPATCH_ALL);
      return ImmutableList.copyOf(NEWS.get());
    } finally {
      NEWS.get().clear();
    }
  }

  /** How many votes are needed to be quorate. */
  int votesNeeded() throws CorosyncException {
    try (Arena call = Arena.ofConfined()) {
      MemorySegment info = call.allocate(INFO_BYTES, Integer.BYTES);
      VOTES_INFO.check(votes, 0, info.address());
      return Math.max(1, info.get(JAVA_INT, INFO_QUORUM));
    }
  }

  @Override
  public void close() {
    int _ = VOTES_FINALIZE.call(votes);
    int _ = FINALIZE.call(handle);
    arena.close();
  }

  @SuppressWarnings("unused") // libquorum calls it
  private static void onQuorum(
      long from, int quorate, MemorySegment ring, int nodeCount, MemorySegment nodes) {
    NEWS.get()
        .add(
            new News(
                ring.get(JAVA_INT, 0),
                ring.get(JAVA_LONG, Handles.RING_ID_SEQUENCE),
                quorate != 0));
  }
}
