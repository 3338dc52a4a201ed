package io.systole.demo.local;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.ClusterClient;
import io.systole.demo.local.DemoFilesAndPorts.LocalNode;
import io.systole.posix.PrivateFiles;
import io.systole.xml.Element;
import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The nodes of a cluster as processes of this machine. */
public final class LocalCluster implements AutoCloseable {

  private static final Duration LOOK_AGAIN = Duration.ofMillis(50);

  /** The text that marks a schema violation in a role's log. */
  private static final String WRONG_WORD = "schema-violation: ";

  private static final Duration ORDERLY_STOP = Duration.ofSeconds(20);

  private final DemoFilesAndPorts layout;
  private final PowerSwitch power;
  private final Optional<Path> logsTo;
  private boolean closed;

  /**
   * @param logsTo the folder that gets a copy of the nodes' logs at the end, if any
   */
  public LocalCluster(DemoFilesAndPorts layout, Optional<Path> logsTo) {
    this.layout = layout;
    this.power = new PowerSwitch(layout.cluster());
    this.logsTo = logsTo;
  }

  public DemoFilesAndPorts layout() {
    return layout;
  }

  /** Powers a node on. The arguments go to the node's start script. */
  public Process start(LocalNode node, String... arguments) throws IOException {
    return new ProcessBuilder(Lists.asList(node.start().toString(), arguments))
        .redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")))
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(node.console().toFile()))
        .start();
  }

  /**
   * Powers all nodes on, and waits until the daemons of the first node answer.
   *
   * @throws AdminException if the daemons do not answer within {@code patience}
   */
  public void startAll(Duration patience) throws IOException, InterruptedException, AdminException {
    LocalNode first = layout.nodes().getFirst();
    Process process = start(first);
    for (LocalNode node : layout.nodes().subList(1, layout.nodes().size())) {
      start(node);
    }
    awaitDaemons(first, process, patience);
  }

  /** Replaces the cluster's configuration with {@code configuration}. */
  public void load(ClusterClient client, Element configuration) throws AdminException {
    client.change(
        Element.of("change")
            .plus(Element.of("replace", "section", "configuration").plus(configuration)));
  }

  /** Waits until a node that was just powered on answers. */
  public void awaitDaemons(LocalNode node, Process process, Duration patience)
      throws InterruptedException, AdminException {
    long deadline = System.nanoTime() + patience.toNanos();
    while (true) {
      try (ClusterClient client = client(node)) {
        client.query("");
        return;
      } catch (AdminException e) {
        // Pause before the next try. If the node's process ends meanwhile, its start has failed.
        boolean ended = process.waitFor(LOOK_AGAIN.toMillis(), TimeUnit.MILLISECONDS);
        if (ended || System.nanoTime() > deadline) {
          throw new AdminException(
              Kind.TIMEOUT,
              node.name() + " did not start: " + e.getMessage(),
              "Its last words: " + lastWords(node) + ". See the logs in " + node.folder() + ".");
        }
      }
    }
  }

  private static String lastWords(LocalNode node) {
    try (Stream<String> lines = Files.lines(node.folder().resolve("console.log"))) {
      return lines.filter(line -> !line.isBlank()).reduce("none", (_, last) -> last);
    } catch (IOException | UncheckedIOException e) {
      return "none (" + e.getMessage() + ")";
    }
  }

  /** Cuts a node's power, and notes in the agents' log that nothing runs there any more. */
  public int cutPower(LocalNode node) throws IOException {
    int killed = power.off(node.name());
    Files.writeString(
        layout.agentLog(),
        AgentLog.powerOffLine(node.name(), System.currentTimeMillis()),
        StandardOpenOption.APPEND);
    return killed;
  }

  public ClusterClient client(LocalNode node) {
    return new ClusterClient(node.folder().resolve("run"));
  }

  /** Returns the schema violations that the daemons have logged so far. */
  public ImmutableList<String> wrongWords() throws IOException {
    ImmutableList.Builder<String> found = ImmutableList.builder();
    for (LocalNode node : layout.nodes()) {
      // List only the log folder: elsewhere in the node's folder, sockets may vanish meanwhile.
      Path logs = node.folder().resolve("log");
      try (Stream<Path> files = Files.isDirectory(logs) ? Files.list(logs) : Stream.empty()) {
        for (Path file : files.filter(LocalCluster::isRoleLog).toList()) {
          Files.readString(file).lines().filter(l -> l.contains(WRONG_WORD)).forEach(found::add);
        }
      }
    }
    return found.build();
  }

  private static boolean isRoleLog(Path file) {
    return file.toString().endsWith(".log") && !file.endsWith("console.log");
  }

  /** Shuts all nodes down, kills those that do not stop in time, and removes the folder. */
  @Override
  public synchronized void close() throws IOException {
    if (closed) {
      return;
    }
    closed = true;
    long deadline = System.nanoTime() + ORDERLY_STOP.toNanos();
    for (LocalNode node : layout.nodes()) {
      Thread.startVirtualThread(() -> stopInOrder(node));
    }
    try {
      awaitSupervisors(deadline);
      power.offAll();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException(
          "interrupted while the nodes of " + layout.folder() + " stop");
    }
    if (logsTo.isPresent()) {
      keepLogs(logsTo.get());
    }
    deleteTree(layout.folder());
  }

  private void stopInOrder(LocalNode node) {
    try (ClusterClient client = client(node)) {
      client.stopNode();
    } catch (AdminException e) {
      // A node that does not answer is killed when the time for the shutdown is over.
      System.getLogger(LocalCluster.class.getName())
          .log(System.Logger.Level.DEBUG, "{0} does not stop: {1}", node.name(), e.getMessage());
    }
  }

  private void awaitSupervisors(long deadline) throws IOException, InterruptedException {
    for (ProcessHandle process : power.processes()) {
      long left = deadline - System.nanoTime();
      if (left <= 0) {
        return;
      }
      try {
        process.onExit().get(left, TimeUnit.NANOSECONDS);
      } catch (ExecutionException | TimeoutException e) {
        return;
      }
    }
  }

  private void keepLogs(Path kept) throws IOException {
    PrivateFiles.folder(kept);
    Files.copy(
        layout.agentLog(),
        kept.resolve(layout.agentLog().getFileName()),
        StandardCopyOption.REPLACE_EXISTING);
    for (LocalNode node : layout.nodes()) {
      Path folder = PrivateFiles.folder(kept.resolve(node.name()));
      try (Stream<Path> files = Files.walk(node.folder())) {
        for (Path file : files.filter(f -> f.toString().endsWith(".log")).toList()) {
          Files.copy(file, folder.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
        }
      }
    }
  }

  private static void deleteTree(Path folder) throws IOException {
    Files.walkFileTree(
        folder,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            Files.deleteIfExists(file);
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult postVisitDirectory(Path directory, @Nullable IOException failure)
              throws IOException {
            if (failure != null) {
              throw failure;
            }
            Files.deleteIfExists(directory);
            return FileVisitResult.CONTINUE;
          }
        });
  }
}
