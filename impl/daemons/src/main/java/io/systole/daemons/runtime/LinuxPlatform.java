package io.systole.daemons.runtime;

import com.google.common.util.concurrent.Uninterruptibles;
import io.systole.ipc.AsyncClient;
import io.systole.ipc.ClientListener;
import io.systole.ipc.ClientOptions;
import io.systole.ipc.IpcClient;
import io.systole.ipc.IpcException;
import io.systole.ipc.IpcServer;
import io.systole.kernel.Trace;
import io.systole.node.disk.Disk;
import io.systole.node.disk.LocalDisk;
import io.systole.node.journal.EventJournal;
import io.systole.node.journal.FileJournal;
import io.systole.node.journal.JournalEntry;
import io.systole.posix.Threads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.logging.Level;

/** The machine on which this process runs. */
public record LinuxPlatform(RoleContext context) implements Platform {

  @Override
  public long nowMillis() {
    return System.currentTimeMillis();
  }

  @Override
  public Duration elapsed() {
    return Duration.ofNanos(System.nanoTime());
  }

  @Override
  public long draw(long bound) {
    return ThreadLocalRandom.current().nextLong(bound);
  }

  @Override
  public int processors() {
    return Runtime.getRuntime().availableProcessors();
  }

  @Override
  public String runId() {
    return BootId.of(AgentRunnerFactory.memory(context), context.log());
  }

  @Override
  public Disk disk() {
    return new LocalDisk();
  }

  @Override
  public AgentPrograms agents() {
    return new LocalAgentPrograms(context);
  }

  @Override
  public void warmUp(Runnable work) {
    Thread.ofVirtual()
        .name("warm-up")
        .uncaughtExceptionHandler(
            (_, cause) -> context.log().log(Level.WARNING, "a warm-up has failed", cause))
        .start(work);
  }

  @Override
  public void aside(String name, Runnable work) {
    Thread.ofVirtual()
        .name(name)
        .uncaughtExceptionHandler((_, cause) -> {
          // A failure is fatal, since the role would wait forever for the end of this work.
          if (context.loop().isStopping()) {
            context.log().log(Level.FINE, name + " has failed after the end of its role", cause);
          } else {
            context.fatal(cause);
          }
        })
        .start(work);
  }

  @Override
  public Worker worker(String name) {
    ExecutorService thread = Threads.kept(name);
    return new Worker() {
      @Override
      public void execute(Runnable task) {
        thread.execute(task);
      }

      @Override
      public void close() {
        thread.shutdown();
      }

      @Override
      public boolean awaitEnd(Duration limit) {
        return Uninterruptibles.awaitTerminationUninterruptibly(thread, limit);
      }
    };
  }

  @Override
  public AsyncClient connect(String role, ClientListener listener) throws IpcException {
    ClientOptions options = ClientOptions.of(context.socket(role), context.role(), context.build());
    Optional<IpcServer> neighbour = context.neighbour(role);
    return neighbour.isPresent()
        ? IpcClient.connect(neighbour.get(), options, listener)
        : IpcClient.connect(options, listener);
  }

  @Override
  public EventJournal journal(String name) {
    return FileJournal.open(
        context.configuration().state(),
        new JournalEntry.Recorder(context.node().value(), context.role(), name),
        context.log());
  }

  @Override
  public DatagramTransport datagrams(String host, int port, Consumer<byte[]> receiver)
      throws IOException {
    return UdpSocket.open(
        new InetSocketAddress(InetAddress.getByName(host), port), receiver, context.log());
  }

  @Override
  public byte[] secret(int length) {
    byte[] secret = new byte[length];
    new SecureRandom().nextBytes(secret);
    return secret;
  }

  @Override
  public Trace trace(String machine) throws RoleException {
    return MachineTraceFile.open(context, machine);
  }
}
