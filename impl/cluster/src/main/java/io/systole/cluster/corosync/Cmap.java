package io.systole.cluster.corosync;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.kernel.NodeName;
import io.systole.posix.Library;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Corosync's configuration map, as far as it names the nodes. */
final class Cmap {

  /** More than a key name has. */
  private static final int KEY_BYTES = 256;

  /** More than a name has. */
  private static final int VALUE_BYTES = 1024;

  private static final String NODES = "nodelist.node.";
  private static final Pattern NODE_ID = Pattern.compile("nodelist\\.node\\.\\d+\\.nodeid");

  private static final Library LIBRARY = Library.open("libcmap.so.4", Handles.install("libcmap4"));
  private static final WordFunction INITIALIZE = new WordFunction(LIBRARY, "cmap_initialize");
  private static final WordFunction FINALIZE = new WordFunction(LIBRARY, "cmap_finalize");
  private static final WordFunction GET_NUMBER = new WordFunction(LIBRARY, "cmap_get_uint32");
  private static final WordFunction GET = new WordFunction(LIBRARY, "cmap_get");
  private static final WordFunction ITERATE = new WordFunction(LIBRARY, "cmap_iter_init");
  private static final WordFunction NEXT = new WordFunction(LIBRARY, "cmap_iter_next");
  private static final WordFunction END_ITERATION = new WordFunction(LIBRARY, "cmap_iter_finalize");

  private final Arena arena;
  private final long handle;

  private Cmap(Arena arena) throws CorosyncException {
    this.arena = arena;
    MemorySegment pointer = arena.allocate(JAVA_LONG);
    INITIALIZE.check(pointer.address());
    this.handle = pointer.get(JAVA_LONG, 0);
  }

  /** The cluster's nodes by their ids. */
  static ImmutableSortedMap<Integer, NodeName> nodes() throws CorosyncException {
    try (Arena arena = Arena.ofConfined()) {
      Cmap map = new Cmap(arena);
      try {
        return map.readNodes();
      } finally {
        int _ = FINALIZE.call(map.handle);
      }
    }
  }

  private ImmutableSortedMap<Integer, NodeName> readNodes() throws CorosyncException {
    TreeMap<Integer, NodeName> nodes = new TreeMap<>();
    MemorySegment pointer = arena.allocate(JAVA_LONG);
    ITERATE.check(handle, text(NODES), pointer.address());
    long iterator = pointer.get(JAVA_LONG, 0);
    MemorySegment key = arena.allocate(KEY_BYTES);
    while (CsError.of(NEXT.call(handle, iterator, key.address())) == CsError.OK) {
      String name = key.getString(0);
      if (NODE_ID.matcher(name).matches()) {
        int id = number(name);
        nodes.put(id, name(name.substring(0, name.lastIndexOf('.') + 1), id));
      }
    }
    int _ = END_ITERATION.call(handle, iterator);
    return ImmutableSortedMap.copyOfSorted(nodes);
  }

  private int number(String key) throws CorosyncException {
    MemorySegment value = arena.allocate(JAVA_INT);
    GET_NUMBER.check(handle, text(key), value.address());
    return value.get(JAVA_INT, 0);
  }

  private NodeName name(String prefix, int id) throws CorosyncException {
    MemorySegment value = arena.allocate(VALUE_BYTES);
    MemorySegment length = arena.allocate(JAVA_LONG);
    length.set(JAVA_LONG, 0, VALUE_BYTES);
    int code = GET.call(handle, text(prefix + "name"), value.address(), length.address());
    if (CsError.of(code) == CsError.NOT_EXIST) {
      throw new CorosyncException(
          "node "
              + id
              + " has no name; give each node of corosync.conf's nodelist one (name: ...)");
    }
    CorosyncException.check("cmap_get of " + prefix + "name", code);
    try {
      return new NodeName(value.getString(0));
    } catch (IllegalArgumentException e) {
      throw new CorosyncException("the name of node " + id + " can't be used: " + e.getMessage());
    }
  }

  private long text(String text) {
    return arena.allocateFrom(text).address();
  }
}
