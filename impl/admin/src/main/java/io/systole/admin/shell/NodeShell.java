package io.systole.admin.shell;

import com.google.common.collect.ImmutableList;
import com.google.common.io.ByteSource;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.kernel.NodeName;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs scripts on a node. Other nodes are reached by ssh with the caller's own keys. The daemons
 * are not used: they never run scripts for a client, and they might be down.
 *
 * @param launcher the program and arguments to which a shell command line is appended
 */
public record NodeShell(String node, ImmutableList<String> launcher, Duration limit)
    implements ScriptRunner {
  /** The time limit for queries. */
  public static final Duration BRIEF = Duration.ofMinutes(2);

  /** The time limit for scripts that wait until resources have stopped. */
  public static final Duration LONG = Duration.ofMinutes(30);

  private static final int MAX_OUTPUT_BYTES = 256 << 20;

  public static NodeShell local(Duration limit) {
    return new NodeShell("this node", ImmutableList.of("/bin/sh", "-c"), limit);
  }

  /** The shell of a node, as the node {@code self} reaches it. */
  public static NodeShell of(String node, String self, Duration limit) throws AdminException {
    return NodeName.same(node, self)
        ? new NodeShell(node, local(limit).launcher, limit)
        : over("ssh", node, limit);
  }

  /** The shell of another node, through a program that takes the arguments of ssh. */
  public static NodeShell over(String ssh, String node, Duration limit) throws AdminException {
    if (!NodeName.isValid(node) || !new NodeName(node).isHostName()) {
      throw new AdminException(
          Kind.DATA,
          "'" + node + "' can't be the name of a machine",
          "Run the command on that node.");
    }
    return new NodeShell(
        node,
        ImmutableList.of(
            ssh, "-oBatchMode=yes", "-oConnectTimeout=5", "-oServerAliveInterval=10", "--", node),
        limit);
  }

  @Override
  public ScriptRunner.Result run(String script, ByteSource input) throws AdminException {
    String line =
        "PATH=$PATH:/usr/sbin:/sbin LC_ALL=C.UTF-8 exec sh -ec " + ScriptRunner.quoted(script);
    try {
      Process process =
          new ProcessBuilder(ImmutableList.<String>builder().addAll(launcher).add(line).build())
              .start();
      try {
        return await(process, input);
      } finally {
        process.destroyForcibly();
      }
    } catch (IOException | ExecutionException e) {
      throw new AdminException(
          Kind.UNAVAILABLE,
          node + " cannot be asked: " + e.getMessage(),
          "Other nodes need ssh without a password.");
    } catch (TimeoutException e) {
      throw new AdminException(
          Kind.TIMEOUT,
          node + " has not answered within " + limit.toSeconds() + " s",
          "Look at that node.");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AdminException(Kind.ERROR, "interrupted", "");
    }
  }

  @Override
  public String toString() {
    return node;
  }

  private ScriptRunner.Result await(Process process, ByteSource input)
      throws InterruptedException, ExecutionException, TimeoutException {
    Future<String> out = aside(() -> read(process.getInputStream()));
    Future<String> err = aside(() -> read(process.getErrorStream()));
    Future<Long> sent =
        aside(() -> {
          try (OutputStream in = process.getOutputStream()) {
            return input.copyTo(in);
          }
        });
    if (!process.waitFor(limit)) {
      throw new TimeoutException();
    }
    if (process.exitValue() == 0) {
      long _ = sent.get();
    }
    return new ScriptRunner.Result(
        process.exitValue(),
        out.get(limit.toSeconds(), TimeUnit.SECONDS),
        err.get(limit.toSeconds(), TimeUnit.SECONDS));
  }

  private static String read(InputStream stream) throws IOException {
    try (stream) {
      return new String(stream.readNBytes(MAX_OUTPUT_BYTES), StandardCharsets.UTF_8);
    }
  }

  private static <T> Future<T> aside(Callable<T> work) {
    FutureTask<T> task = new FutureTask<>(work);
    Thread.ofPlatform().daemon().start(task);
    return task;
  }
}
