package io.systole.cluster.corosync;

import com.google.common.collect.ImmutableList;
import io.systole.cluster.corosync.NativeCallback.Arguments;
import io.systole.posix.NativeLibrary;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A connection to one of Corosync's closed process groups (CPG). Only one thread may use it. That
 * thread needs a large stack, because {@code cpg_dispatch} alone takes more than a megabyte.
 */
final class CorosyncGroupConnection implements AutoCloseable {

  private static final int MODEL_V1 = 1;
  private static final int DELIVER_INITIAL_TOTEM_CONF = 1;
  private static final int TYPE_AGREED = 2;
  private static final int MAX_NAME = 128;
  private static final int ADDRESS_BYTES = 3 * Integer.BYTES;

  /** The size of the C struct {@code cpg_model_v1_data_t}: a version, three callbacks, flags. */
  private static final int MODEL_BYTES = 5 * Long.BYTES;

  /** {@code struct iovec}: an address and a length. */
  private static final int VECTOR_BYTES = 2 * Long.BYTES;

  private static final NativeLibrary LIBRARY =
      NativeLibrary.open("libcpg.so.4", CorosyncLibraries.install("libcpg4"));
  private static final NativeFunction INITIALIZE =
      new NativeFunction(LIBRARY, "cpg_model_initialize");
  private static final NativeFunction FINALIZE = new NativeFunction(LIBRARY, "cpg_finalize");
  private static final NativeFunction FD_GET = new NativeFunction(LIBRARY, "cpg_fd_get");
  private static final NativeFunction JOIN = new NativeFunction(LIBRARY, "cpg_join");
  private static final NativeFunction LEAVE = new NativeFunction(LIBRARY, "cpg_leave");
  private static final NativeFunction DISPATCH = new NativeFunction(LIBRARY, "cpg_dispatch");
  private static final NativeFunction MULTICAST = new NativeFunction(LIBRARY, "cpg_mcast_joined");

  /**
   * Collects the events from the callbacks, which run on the thread that calls {@code dispatch}.
   * Each thread has its own list, so all connections can use the same callbacks.
   */
  private static final ThreadLocal<List<News>> NEWS = ThreadLocal.withInitial(ArrayList::new);

  private static final NativeBuffer CALLBACKS = callbacks();

  private final Arena arena = Arena.ofConfined();
  private final NativeBuffer name;
  private final long handle;
  private final int fd;

  /** A process of a node, with Corosync's code for why the process joined or left the group. */
  record Address(int node, int pid, int reason) {

    /** Corosync's reason code for a process that left the group when its node went down. */
    static final int NODE_DOWN = 3;

    /** Corosync's reason code for a process that entered the group when its node came up. */
    static final int NODE_UP = 4;

    boolean cameOrWentWithItsNode() {
      return reason == NODE_DOWN || reason == NODE_UP;
    }

    boolean sameProcess(Address other) {
      return node == other.node && pid == other.pid;
    }
  }

  /** The events of a group, in delivery order. */
  sealed interface News {

    @SuppressWarnings("ArrayRecordComponent") // nobody compares or keeps it
    record Message(int node, int pid, byte[] frame) implements News {}

    record Members(
        ImmutableList<Address> members, ImmutableList<Address> left, ImmutableList<Address> joined)
        implements News {}

    record Ring(int creator, long sequence, ImmutableList<Integer> nodes) implements News {}
  }

  private static NativeBuffer callbacks() {
    NativeBuffer model = NativeBuffer.of(Arena.global(), MODEL_BYTES);
    model
        .bytes()
        .putInt(0, MODEL_V1)
        .putLong(8, NativeCallback.of(CorosyncGroupConnection::onDeliver))
        .putLong(16, NativeCallback.of(CorosyncGroupConnection::onMembers))
        .putLong(24, NativeCallback.of(CorosyncGroupConnection::onRing))
        .putInt(32, DELIVER_INITIAL_TOTEM_CONF);
    return model;
  }

  private CorosyncGroupConnection(String group) throws CorosyncException {
    NativeBuffer result = NativeBuffer.of(arena, Long.BYTES);
    try {
      INITIALIZE.check(result.address(), MODEL_V1, CALLBACKS.address());
      handle = result.bytes().getLong(0);
      FD_GET.check(handle, result.address());
      fd = result.bytes().getInt(0);
    } catch (CorosyncException e) {
      arena.close();
      throw e;
    }
    byte[] bytes = group.getBytes(StandardCharsets.UTF_8);
    if (bytes.length > MAX_NAME) {
      throw new IllegalArgumentException(
          "a group's name of " + bytes.length + " bytes is too long");
    }
    name = NativeBuffer.of(arena, Integer.BYTES + MAX_NAME);
    name.bytes().putInt(0, bytes.length).put(Integer.BYTES, bytes);
  }

  /** Preloads the library and the classes by opening and closing a connection. */
  static void load() throws CorosyncException {
    try (CorosyncGroupConnection tried = open("systole")) {
      int _ = tried.fd();
    }
  }

  static CorosyncGroupConnection open(String group) throws CorosyncException {
    return new CorosyncGroupConnection(group);
  }

  int fd() {
    return fd;
  }

  void join() throws CorosyncException {
    JOIN.check(handle, name.address());
  }

  /** Sends to the group in agreed order. Returns whether Corosync accepted the frame. */
  boolean multicast(byte[] frame) throws CorosyncException {
    try (Arena message = Arena.ofConfined()) {
      NativeBuffer vector = NativeBuffer.of(message, VECTOR_BYTES + frame.length);
      vector.bytes().putLong(vector.address() + VECTOR_BYTES).putLong(frame.length).put(frame);
      return MULTICAST.attempt(handle, TYPE_AGREED, vector.address(), 1);
    }
  }

  ImmutableList<News> dispatch() throws CorosyncException {
    try {
      boolean _ = DISPATCH.attempt(handle, CorosyncLibraries.DISPATCH_ALL);
      return ImmutableList.copyOf(NEWS.get());
    } finally {
      NEWS.get().clear();
    }
  }

  @Override
  public void close() {
    int _ = LEAVE.call(handle, name.address());
    int _ = FINALIZE.call(handle);
    arena.close();
  }

  private static void onDeliver(Arguments given) {
    long _ = given.word(); // the handle
    long _ = given.word(); // the group
    int node = given.number();
    int pid = given.number();
    ByteBuffer message = NativeBuffer.at(given.word(), given.word());
    byte[] frame = new byte[message.remaining()];
    message.get(frame);
    NEWS.get().add(new News.Message(node, pid, frame));
  }

  private static void onMembers(Arguments given) {
    long _ = given.word(); // the handle
    long _ = given.word(); // the group
    NEWS.get().add(new News.Members(addresses(given), addresses(given), addresses(given)));
  }

  private static void onRing(Arguments given) {
    long _ = given.word(); // the handle
    NativeCallback.RingId ring = given.ring();
    long count = given.number();
    ByteBuffer list = NativeBuffer.at(given.word(), count * Integer.BYTES);
    ImmutableList.Builder<Integer> nodes = ImmutableList.builder();
    while (list.hasRemaining()) {
      nodes.add(list.getInt());
    }
    NEWS.get().add(new News.Ring(ring.creator(), ring.sequence(), nodes.build()));
  }

  /** Reads an address list from the callback's next two arguments: a pointer and a length. */
  private static ImmutableList<Address> addresses(Arguments given) {
    ByteBuffer list = NativeBuffer.at(given.word(), given.word() * ADDRESS_BYTES);
    ImmutableList.Builder<Address> all = ImmutableList.builder();
    while (list.hasRemaining()) {
      all.add(new Address(list.getInt(), list.getInt(), list.getInt()));
    }
    return all.build();
  }
}
