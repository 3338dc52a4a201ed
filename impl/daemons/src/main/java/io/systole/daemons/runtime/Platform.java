package io.systole.daemons.runtime;

import io.systole.ipc.AsyncClient;
import io.systole.ipc.ClientListener;
import io.systole.ipc.IpcException;
import io.systole.kernel.Trace;
import io.systole.node.disk.Disk;
import io.systole.node.journal.EventJournal;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Everything that a role uses of its host, except the engine: time, randomness, threads, disk,
 * sockets and child processes. The simulator has its own implementation, to run the real roles.
 */
public interface Platform {

  /** The time of day in milliseconds since 1970. It may be wrong, and may jump. */
  long nowMillis();

  /** The time since a fixed moment of this boot. It never jumps. */
  Duration elapsed();

  /** A random number from 0 to {@code bound}, which is excluded. */
  long draw(long bound);

  int processors();

  /** Identifies the node's current boot. The id changes with each reboot or power loss. */
  String runId();

  Disk disk();

  /** Creates the object that runs agents. Callers should keep it, since it caches metadata. */
  AgentPrograms agents();

  /** Runs work that may block, outside the event loop. */
  void aside(String name, Runnable work);

  /** Runs work that only speeds up later work, such as loading classes. A simulation skips it. */
  default void warmUp(Runnable work) {}

  /** Creates a worker for tasks that may block and must run in order. */
  Worker worker(String name);

  /** Connects to another role of the node. May block. */
  AsyncClient connect(String role, ClientListener listener) throws IpcException;

  /**
   * Opens a socket on an address of this node. May block.
   *
   * @param receiver called on another thread, for one message at a time
   */
  DatagramTransport datagrams(String host, int port, Consumer<byte[]> receiver) throws IOException;

  /** Random bytes that nobody can guess. */
  byte[] secret(int length);

  /** Opens the trace to which a state machine writes its steps. */
  Trace trace(String machine) throws RoleException;

  /**
   * Opens the node's event journal for writing; {@code name} identifies the writer. The default
   * implementation records nothing, so that a simulation needs no extra thread or file.
   */
  default EventJournal journal(String name) {
    return EventJournal.NONE;
  }

  /** Runs tasks one after another. */
  interface Worker extends Executor, AutoCloseable {

    /** Accepts no more tasks. Queued tasks still run. */
    @Override
    void close();

    /**
     * Waits until a closed worker has run its tasks. A worker without a thread returns at once.
     *
     * @return false if the limit has passed
     */
    default boolean awaitEnd(Duration limit) {
      return true;
    }
  }
}
