package io.systole.posix;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import com.google.common.collect.ImmutableList;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Replaces the running program with another in the same process (execv). The constructor loads all
 * code needed for execv, because the running program's files may be replaced afterwards.
 */
@SuppressWarnings("restricted") // calling C is what it is for
public final class ProcessReplacement {

  private static final Path OPEN_FILES = Path.of("/proc/self/fd");
  private static final int SET_FLAGS = 2;
  private static final int CLOSE_ON_EXEC = 1;

  /** Descriptors from this number on are closed. The three standard streams stay open. */
  private static final int FIRST_OF_OURS = 3;

  private final MethodHandle execv;
  private final MethodHandle fcntl;
  private final MemorySegment program;
  private final MemorySegment arguments;

  /** Prepares to run {@code command}, which is the path of a program and its arguments. */
  public ProcessReplacement(ImmutableList<String> command) {
    NativeLibrary c = NativeLibrary.standard();
    execv = c.function("execv", FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS));
    fcntl =
        c.function(
            "fcntl",
            FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT),
            Linker.Option.firstVariadicArg(2));
    Arena arena = Arena.global();
    program = arena.allocateFrom(command.getFirst());
    arguments = arena.allocate(ADDRESS, command.size() + 1L);
    for (int i = 0; i < command.size(); i++) {
      arguments.setAtIndex(ADDRESS, i, arena.allocateFrom(command.get(i)));
    }
    arguments.setAtIndex(ADDRESS, command.size(), MemorySegment.NULL);
  }

  /**
   * Ends this program and starts the new program.
   *
   * @throws IOException if the new program can't be started; this program then goes on
   */
  public void begin() throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(OPEN_FILES)) {
      for (Path file : files) {
        closeAtTheEnd(Integer.parseInt(file.getFileName().toString()));
      }
    }
    try {
      int _ = (int) execv.invokeExact(program, arguments);
    } catch (Throwable e) {
      throw NativeLibrary.broken("execv", e);
    }
    throw new IOException(program.getString(0) + " can't be started in this process");
  }

  private void closeAtTheEnd(int file) {
    if (file < FIRST_OF_OURS) {
      return;
    }
    try {
      int _ = (int) fcntl.invokeExact(file, SET_FLAGS, CLOSE_ON_EXEC);
    } catch (Throwable e) {
      throw NativeLibrary.broken("fcntl", e);
    }
  }
}
