package io.systole.daemons.commands;

import com.google.common.base.CharMatcher;
import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.daemons.runtime.RoleContext;
import io.systole.ipc.ConnectedClient;
import io.systole.ipc.IpcClient;
import io.systole.ipc.IpcRequest;
import io.systole.ipc.IpcServer;
import io.systole.node.BuildIds;
import io.systole.posix.Threads;
import io.systole.xml.Element;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.ServiceLoader;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.logging.Level;

/**
 * Runs commands inside a daemon. If the daemon declines a command, the caller runs that command in
 * a new process.
 */
public final class CommandHost {
  private static final int MAX_RUNNING = 8;

  /**
   * The output limit of a command. Above it, the caller runs the command again in a new process.
   * That is safe, because only queries print so much.
   */
  private static final int MAX_OUTPUT_BYTES = 4 << 20;

  private static final int INTERNAL_ERROR = 70;
  private static final String CIB = "cib";
  private static final Element DECLINED = Element.of("declined");

  private final RoleContext context;
  private final Semaphore places = new Semaphore(MAX_RUNNING);
  private final Map<Thread, ConnectedClient> callers = new ConcurrentHashMap<>();
  private final Supplier<Optional<HostedCommands>> commands =
      Suppliers.memoize(() -> ServiceLoader.load(HostedCommands.class).findFirst());

  public CommandHost(RoleContext context) {
    this.context = context;
  }

  public void requested(IpcRequest request) {
    if (!places.tryAcquire()) {
      request.reply(DECLINED);
      return;
    }
    try {
      Threads.start("command", () -> run(request));
    } catch (Threads.NoThreadException e) {
      places.release();
      request.reply(DECLINED);
    }
  }

  /** Interrupts the commands of a caller that has gone, so they make no change later. */
  public void closed(ConnectedClient peer) {
    callers.forEach((thread, caller) -> {
      if (caller.number() == peer.number()) {
        thread.interrupt();
      }
    });
  }

  private void run(IpcRequest request) {
    callers.put(Thread.currentThread(), request.peer());
    try {
      if (!request.peer().isOpen()) {
        request.reply(DECLINED);
        return;
      }
      Element call = request.body();
      request.reply(IpcClient.withNeighbours(neighbours(call), () -> answer(call)));
    } catch (RuntimeException | StackOverflowError | LinkageError e) {
      // The command may have changed something. So reply with an exit code: after DECLINED, the
      // caller would run the command a second time.
      context.log().log(Level.SEVERE, "a command failed: " + e, e);
      String why = "internal error; see the log of the scheduler\n";
      request.reply(ran(INTERNAL_ERROR, new byte[0], why.getBytes(StandardCharsets.UTF_8)));
    } finally {
      callers.remove(Thread.currentThread());
      places.release();
    }
  }

  /**
   * Returns this process's CIB manager, keyed by its socket path. A command can then call it in
   * memory, without writing and parsing the CIB. The map is empty if an argument is not printable
   * ASCII: only the socket's XML writer replaces characters that XML cannot carry.
   */
  private ImmutableMap<Path, IpcServer> neighbours(Element call) {
    boolean plain =
        call.children("argument").stream()
            .map(CommandHost::value)
            .allMatch(CharMatcher.inRange(' ', '~')::matchesAllOf);
    return context
        .neighbour(CIB)
        .filter(_ -> plain)
        .map(server -> ImmutableMap.of(context.socket(CIB), server))
        .orElse(ImmutableMap.of());
  }

  private Element answer(Element call) {
    ImmutableMap<String, String> environment =
        call.children("variable").stream()
            .collect(
                ImmutableMap.toImmutableMap(
                    variable -> variable.attribute("name", ""),
                    CommandHost::value,
                    (_, last) -> last));
    if (!isOurs(environment) || commands.get().isEmpty()) {
      return DECLINED;
    }
    Optional<Element> cib = call.child("cib-file");
    return cib.isEmpty() ? answer(call, environment) : answerFrom(cib.get(), call, environment);
  }

  /**
   * Runs a command on a temporary file with the CIB that the caller has read from a pipe. An error
   * message would name that temporary file. So after a failure the daemon discards the output, and
   * has the caller run the command in a new process.
   */
  private Element answerFrom(Element cib, Element call, ImmutableMap<String, String> environment) {
    try {
      Path file = Files.createTempFile(context.configuration().run(), "piped-", ".xml");
      try {
        Files.write(file, bytes(cib));
        Element answer =
            answer(
                call,
                ImmutableMap.<String, String>builder()
                    .putAll(environment)
                    .put(HostedCommands.COPY_OF_CIB_FILE, file.toString())
                    .buildKeepingLast());
        return answer.attribute("exit", "").equals("0") ? answer : DECLINED;
      } finally {
        Files.delete(file);
      }
    } catch (IOException e) {
      context.log().log(Level.FINE, "a command needs a process of its own: " + e, e);
      return DECLINED;
    }
  }

  private Element answer(Element call, ImmutableMap<String, String> environment) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    OptionalInt status =
        commands
            .get()
            .orElseThrow()
            .run(
                call.children("argument").stream()
                    .map(CommandHost::value)
                    .collect(ImmutableList.toImmutableList()),
                environment,
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
    return status.isEmpty() || out.size() > MAX_OUTPUT_BYTES
        ? DECLINED
        : ran(status.getAsInt(), out.toByteArray(), err.toByteArray());
  }

  private boolean isOurs(ImmutableMap<String, String> environment) {
    return context
            .configuration()
            .file()
            .toAbsolutePath()
            .toString()
            .equals(environment.get("SYSTOLE_CONFIG"))
        && context
            .image()
            .filter(image -> image.toString().equals(environment.get("SYSTOLE_HOME")))
            .isPresent()
        && context.build().equals(BuildIds.installed());
  }

  private static String value(Element element) {
    return new String(bytes(element), StandardCharsets.UTF_8);
  }

  private static byte[] bytes(Element element) {
    return Base64.getMimeDecoder().decode(element.attribute("value", ""));
  }

  private static Element ran(int status, byte[] out, byte[] err) {
    return Element.builder("ran")
        .attribute("exit", status)
        .attribute("out", Base64.getEncoder().encodeToString(out))
        .attribute("err", Base64.getEncoder().encodeToString(err))
        .build();
  }
}
