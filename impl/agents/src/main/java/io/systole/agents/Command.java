package io.systole.agents;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Sets;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;

/**
 * A program to be run in a process group of its own.
 *
 * @param argv the program's path and its arguments
 * @param environment variables in addition to the inherited ones, see {@link CommandRunner}
 * @param input the program's whole standard input
 * @param limits the timeout, and the amount of output that is kept
 */
public record Command(
    ImmutableList<String> argv,
    ImmutableSortedMap<String, String> environment,
    String input,
    Limits limits) {

  /** The input must fit into a Linux pipe. Then writing the input never blocks. */
  public static final int MAX_INPUT_BYTES = 65_536;

  /** Bytes of each output stream that are kept with a result. */
  public static final int KEPT_OUTPUT_BYTES = 65_536;

  /** The most bytes of an agent's metadata that are read. */
  public static final int METADATA_BYTES = 1 << 20;

  /**
   * Limits the run time of a command and the output that is kept.
   *
   * @param timeout the time after which the whole process group is killed
   * @param keptBytes the number of bytes that are kept of each output stream
   */
  public record Limits(Duration timeout, int keptBytes, ImmutableSet<Care> care) {

    public Limits(Duration timeout, int keptBytes) {
      this(timeout, keptBytes, ImmutableSet.of());
    }

    public Limits {
      if (timeout.isNegative() || timeout.isZero()) {
        throw new IllegalArgumentException("a timeout is positive, but this is " + timeout);
      }
    }

    public static Limits of(Duration timeout) {
      return new Limits(timeout, KEPT_OUTPUT_BYTES);
    }

    public Limits with(Care more) {
      return new Limits(timeout, keptBytes, Sets.immutableEnumSet(more, care.toArray(Care[]::new)));
    }
  }

  /** Extra steps of diagnosis and cleanup that a caller can request for a command. */
  public enum Care {
    /** On a timeout, a report on the command's processes is made before they are killed. */
    EXPLAIN,

    /** After a failure, the runner kills all processes of the command and waits until they end. */
    SWEEP,

    /** An OCF agent that is a shell script is traced. The trace replaces its standard output. */
    TRACE
  }

  public Command {
    if (argv.isEmpty()) {
      throw new IllegalArgumentException("a command names a program");
    }
    int bytes = input.getBytes(StandardCharsets.UTF_8).length;
    if (bytes > MAX_INPUT_BYTES) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "input of %d bytes is more than the %d that are passed on",
              bytes,
              MAX_INPUT_BYTES));
    }
  }
}
