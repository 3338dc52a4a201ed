package io.systole.cluster.corosync;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.kernel.NodeName;
import io.systole.posix.NativeLibrary;
import java.lang.foreign.Arena;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A connection to Corosync's map of settings, or to its map of statistics. */
final class CorosyncMapConnection implements AutoCloseable {
  private static final int CMAP_MAP_ICMAP = 0;
  private static final int CMAP_MAP_STATS = 1;

  private static final int KEY_BYTES = 256;

  /** The buffer size for a string value, larger than any node name. */
  private static final int VALUE_BYTES = 1024;

  private static final String NODES = "nodelist.node.";
  private static final Pattern NODE_KEY =
      Pattern.compile("nodelist\\.node\\.(\\d+)\\.(nodeid|name|ring\\d_addr)");

  private static final NativeLibrary LIBRARY =
      NativeLibrary.open("libcmap.so.4", CorosyncLibraries.install("libcmap4"));
  private static final NativeFunction INITIALIZE =
      new NativeFunction(LIBRARY, "cmap_initialize_map");
  private static final NativeFunction GET_COUNTER = new NativeFunction(LIBRARY, "cmap_get_uint64");
  private static final NativeFunction SET_TEXT = new NativeFunction(LIBRARY, "cmap_set_string");
  private static final NativeFunction SET_NUMBER = new NativeFunction(LIBRARY, "cmap_set_uint32");
  private static final NativeFunction DELETE = new NativeFunction(LIBRARY, "cmap_delete");
  private static final NativeFunction FINALIZE = new NativeFunction(LIBRARY, "cmap_finalize");
  private static final NativeFunction GET_NUMBER = new NativeFunction(LIBRARY, "cmap_get_uint32");
  private static final NativeFunction GET = new NativeFunction(LIBRARY, "cmap_get");
  private static final NativeFunction ITERATE = new NativeFunction(LIBRARY, "cmap_iter_init");
  private static final NativeFunction NEXT = new NativeFunction(LIBRARY, "cmap_iter_next");
  private static final NativeFunction END_ITERATION =
      new NativeFunction(LIBRARY, "cmap_iter_finalize");

  private final Arena arena;
  private final long handle;

  private CorosyncMapConnection(Arena arena, int map) throws CorosyncException {
    this.arena = arena;
    NativeBuffer pointer = NativeBuffer.of(arena, Long.BYTES);
    INITIALIZE.check(pointer.address(), map);
    this.handle = pointer.bytes().getLong(0);
  }

  static ImmutableSortedMap<Integer, NodeName> nodes() throws CorosyncException {
    try (Arena arena = Arena.ofConfined();
        CorosyncMapConnection map = settings(arena)) {
      return map.readNodes();
    }
  }

  static CorosyncMapConnection settings(Arena arena) throws CorosyncException {
    return new CorosyncMapConnection(arena, CMAP_MAP_ICMAP);
  }

  static CorosyncMapConnection statistics(Arena arena) throws CorosyncException {
    return new CorosyncMapConnection(arena, CMAP_MAP_STATS);
  }

  @Override
  public void close() {
    int _ = FINALIZE.call(handle);
  }

  boolean has(String key) throws CorosyncException {
    return found(key, GET.call(handle, text(key)));
  }

  /** Reads a number of 64 bits, if the key exists. */
  OptionalLong counter(String key) throws CorosyncException {
    NativeBuffer value = NativeBuffer.of(arena, Long.BYTES);
    return found(key, GET_COUNTER.call(handle, text(key), value.address()))
        ? OptionalLong.of(value.bytes().getLong(0))
        : OptionalLong.empty();
  }

  void set(String key, String value) throws CorosyncException {
    SET_TEXT.check(handle, text(key), text(value));
  }

  void set(String key, int value) throws CorosyncException {
    SET_NUMBER.check(handle, text(key), value);
  }

  void delete(String key) throws CorosyncException {
    boolean _ = found(key, DELETE.call(handle, text(key)));
  }

  private static boolean found(String key, int code) throws CorosyncException {
    if (CorosyncReturnCode.of(code) == CorosyncReturnCode.NOT_EXIST) {
      return false;
    }
    CorosyncException.check("the access to " + key, code);
    return true;
  }

  ImmutableSortedMap<Integer, NodeName> readNodes() throws CorosyncException {
    boolean clearsHighBit = string("totem.clear_node_high_bit").equals(Optional.of("yes"));
    TreeMap<Integer, NodeName> nodes = new TreeMap<>();
    for (Map<String, String> values : nodeEntries()) {
      try {
        CorosyncConf.Node node = new NodeEntry(values, clearsHighBit, HostResolver.system()).node();
        nodes.put((int) node.id(), node.neededName());
      } catch (CorosyncConf.MalformedException e) {
        throw new CorosyncException(String.valueOf(e.getMessage()));
      }
    }
    return ImmutableSortedMap.copyOfSorted(nodes);
  }

  private Collection<Map<String, String>> nodeEntries() throws CorosyncException {
    Map<String, Map<String, String>> byPlace = new TreeMap<>();
    NativeBuffer pointer = NativeBuffer.of(arena, Long.BYTES);
    ITERATE.check(handle, text(NODES), pointer.address());
    long iterator = pointer.bytes().getLong(0);
    NativeBuffer key = NativeBuffer.of(arena, KEY_BYTES);
    while (CorosyncReturnCode.of(NEXT.call(handle, iterator, key.address()))
        == CorosyncReturnCode.OK) {
      Matcher parts = NODE_KEY.matcher(key.text());
      if (parts.matches()) {
        Map<String, String> values = byPlace.computeIfAbsent(parts.group(1), _ -> new TreeMap<>());
        Optional<String> value =
            parts.group(2).equals("nodeid")
                ? Optional.of(Integer.toUnsignedString(number(parts.group())))
                : string(parts.group());
        value.ifPresent(found -> values.put(parts.group(2), found));
      }
    }
    int _ = END_ITERATION.call(handle, iterator);
    return byPlace.values();
  }

  int number(String key) throws CorosyncException {
    NativeBuffer value = NativeBuffer.of(arena, Integer.BYTES);
    GET_NUMBER.check(handle, text(key), value.address());
    return value.bytes().getInt(0);
  }

  private Optional<String> string(String key) throws CorosyncException {
    NativeBuffer value = NativeBuffer.of(arena, VALUE_BYTES);
    NativeBuffer length = NativeBuffer.of(arena, Long.BYTES);
    length.bytes().putLong(0, VALUE_BYTES);
    return found(key, GET.call(handle, text(key), value.address(), length.address()))
        ? Optional.of(value.text())
        : Optional.empty();
  }

  private long text(String text) {
    return NativeBuffer.of(arena, text).address();
  }
}
