package io.systole.posix;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.ByteArrayOutputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Starts a program as the leader of a new session, in the root folder and with an empty input. The
 * JDK would need two helper programs for that, and they take longer than a small agent.
 */
public final class ProcessSpawner {
  private static final boolean POSSIBLE = NativeSpawnFunctions.exist();

  private static final int O_CLOEXEC = 0x80000;

  /** POSIX_SPAWN_SETSID (start a new session) and POSIX_SPAWN_SETSIGMASK (block no signals). */
  private static final int FLAGS = 0x80 | 0x08;

  /** Enough bytes for either {@code posix_spawnattr_t} or {@code posix_spawn_file_actions_t}. */
  private static final int STRUCTURE_BYTES = 512;

  private static final int STREAMS = 3;

  /** The program's arguments and then its environment, as consecutive NUL-terminated strings. */
  private final byte[] texts;

  /** The offset of each string in {@code texts}; -1 stands for the NULL that ends a C array. */
  private final int[] starts;

  private final int arguments;

  private ProcessSpawner(List<String> argv, List<String> variables) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    starts = new int[argv.size() + variables.size() + 2];
    int next = 0;
    for (List<String> list : List.of(argv, variables)) {
      for (String text : list) {
        starts[next++] = all.size();
        all.writeBytes(text.getBytes(StandardCharsets.UTF_8));
        all.write(0);
      }
      starts[next++] = -1;
    }
    texts = all.toByteArray();
    arguments = argv.size();
  }

  /**
   * Prepares the start of a program. Empty if the system lacks the required C functions, if the
   * program's path is relative, or if an argument or variable cannot be passed to C.
   */
  public static Optional<ProcessSpawner> of(List<String> argv, Map<String, String> environment) {
    boolean fits = POSSIBLE && argv.getFirst().startsWith("/");
    List<String> variables = new ArrayList<>(environment.size());
    for (Map.Entry<String, String> variable : environment.entrySet()) {
      variables.add(variable.getKey() + "=" + variable.getValue());
      fits &= variable.getKey().indexOf('=') < 0 && variables.getLast().indexOf(0) < 0;
    }
    for (String argument : argv) {
      fits &= argument.indexOf(0) < 0;
    }
    return fits ? Optional.of(new ProcessSpawner(argv, variables)) : Optional.empty();
  }

  /**
   * Starts the program. The caller has to wait for the process, and close both of its outputs.
   *
   * @return the process; empty if the program was not started, for whatever reason
   */
  public Optional<Process> start() {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment pipes = arena.allocate(JAVA_LONG, STREAMS);
      int made = 0;
      while (made < STREAMS
          && NativeSpawnFunctions.PIPE2.call(pipes.address() + (long) made * Long.BYTES, O_CLOEXEC)
              == 0) {
        made++;
      }
      // Each pipe has two descriptors: first its read end, then its write end.
      int[] ends = pipes.toArray(JAVA_INT);
      int pid = made == STREAMS ? spawn(arena, ends[0], ends[3], ends[5]) : 0;
      for (int end = 0; end < 2 * made; end++) {
        if (pid == 0 || (end != 2 && end != 4)) {
          int _ = NativeSpawnFunctions.CLOSE.call(ends[end]);
        }
      }
      return pid == 0 ? Optional.empty() : Optional.of(new SpawnedProcess(pid, ends[2], ends[4]));
    }
  }

  /** Returns the id of the new process, or 0 on a failure. */
  private int spawn(Arena arena, int... streams) {
    long attributes = arena.allocate(2L * STRUCTURE_BYTES, Long.BYTES).address();
    long actions = attributes + STRUCTURE_BYTES;
    int error = NativeSpawnFunctions.POSIX_SPAWNATTR_INIT.call(attributes);
    error |= NativeSpawnFunctions.POSIX_SPAWNATTR_SETFLAGS.call(attributes, FLAGS);
    error |= NativeSpawnFunctions.POSIX_SPAWN_FILE_ACTIONS_INIT.call(actions);
    for (int stream = 0; stream < STREAMS; stream++) {
      error |=
          NativeSpawnFunctions.POSIX_SPAWN_FILE_ACTIONS_ADDDUP2.call(
              actions, streams[stream], stream);
    }
    error |= NativeSpawnFunctions.POSIX_SPAWN_FILE_ACTIONS_ADDCLOSEFROM_NP.call(actions, STREAMS);
    long root = arena.allocateFrom("/").address();
    error |= NativeSpawnFunctions.POSIX_SPAWN_FILE_ACTIONS_ADDCHDIR_NP.call(actions, root);
    MemorySegment pid = arena.allocate(JAVA_INT);
    if (error == 0) {
      long path = arena.allocateFrom(JAVA_BYTE, texts).address();
      long argv = arena.allocateFrom(JAVA_LONG, pointers(path)).address();
      long variables = argv + (arguments + 1L) * Long.BYTES;
      error =
          NativeSpawnFunctions.POSIX_SPAWN.call(
              pid.address(), path, actions, attributes, argv, variables);
    }
    int _ = NativeSpawnFunctions.POSIX_SPAWN_FILE_ACTIONS_DESTROY.call(actions);
    return error == 0 ? pid.get(JAVA_INT, 0) : 0;
  }

  private long[] pointers(long base) {
    long[] pointers = new long[starts.length];
    for (int i = 0; i < starts.length; i++) {
      pointers[i] = starts[i] < 0 ? 0 : base + starts[i];
    }
    return pointers;
  }
}
