package io.systole.daemons.coordination;

import com.google.common.base.Preconditions;
import com.google.common.collect.ImmutableMap;
import io.systole.cluster.EngineListener;
import io.systole.coordination.StoreJournal;
import io.systole.coordination.StoreServer;
import io.systole.coordination.replica.Copy;
import io.systole.coordination.replica.StoreEffect;
import io.systole.coordination.replica.StoreReplica;
import io.systole.coordination.wire.ReplicaWire.ReplicaMessage;
import io.systole.daemons.runtime.EngineLink;
import io.systole.daemons.runtime.EventLoop;
import io.systole.daemons.runtime.RoleContext;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.node.config.CoordinationSettings;
import io.systole.xml.Element;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * The engine and the disk of a replica. One whose disk fails or hangs leaves the group until it
 * works again. For the event loop.
 */
final class StoreGroup implements StoreServer.World, EngineListener {
  static final Duration RETRY = Duration.ofSeconds(10);

  /** A new term waits for the disk of each member, and a commit of two nodes for both. */
  private static final Duration WRITE_LIMIT = Duration.ofSeconds(10);

  private static final String GROUP = "store";

  /** Replicas of another version might apply a command differently. */
  private static final String VERSION = "1";

  /** A disk that falls further behind counts as failed. */
  private static final int MAX_UNSAVED = 16_384;

  private final RoleContext context;
  private final StoreServer server;
  private final BlockingQueue<StoreEffect.Save> unsaved = new LinkedBlockingQueue<>(MAX_UNSAVED);
  private Optional<EngineLink> engine = Optional.empty();
  private Optional<Thread> writer = Optional.empty();
  private boolean alone;

  StoreGroup(RoleContext context, CoordinationSettings settings) {
    this.context = context;
    this.server =
        new StoreServer(
            new StoreReplica(
                context.node(),
                context.configuration().engine().expectedVotes(),
                settings.maxBytes()),
            this);
  }

  StoreServer server() {
    return server;
  }

  void join() {
    unsaved.clear();
    writer = Optional.of(Thread.ofPlatform().daemon().name("store-journal").start(this::write));
  }

  void leave() {
    engine.ifPresent(EngineLink::close);
    engine = Optional.empty();
    // An interrupt closes the journal, and that waits for a write that hangs.
    writer.ifPresent(thread -> context.platform().aside("end of the journal", thread::interrupt));
    writer = Optional.empty();
    server.reset(Copy.EMPTY);
  }

  @Override
  public Duration now() {
    return Duration.ofNanos(System.nanoTime());
  }

  @Override
  public void multicast(ReplicaMessage message) {
    if (alone) {
      context.loop().post("own message", () -> server.delivered(context.node(), message));
    } else {
      engine.ifPresent(link ->
          link.multicast(
              GROUP,
              Element.builder(GROUP)
                  .attribute("version", VERSION)
                  .text(Base64.getEncoder().encodeToString(message.toByteArray()))
                  .build()));
    }
  }

  @Override
  public void save(StoreEffect.Save save) {
    if (engine.isPresent() && !unsaved.offer(save)) {
      // Nothing after the gap may be written or confirmed.
      engine.get().close();
      engine = Optional.empty();
      context.loop().post("slow disk", () -> disconnected("the disk is too slow"));
    }
  }

  @Override
  public void viewChanged(View view) {
    context.log().info("the store has the members " + view.members());
    alone = view.members().size() == 1;
    server.viewChanged(view);
  }

  @Override
  public void delivered(NodeName sender, Element message) {
    ReplicaMessage parsed;
    try {
      Preconditions.checkArgument(
          message.attribute("version", "").equals(VERSION), "it is of another version");
      parsed = ReplicaMessage.parseFrom(Base64.getDecoder().decode(message.text()));
    } catch (IllegalArgumentException | IOException e) {
      disconnected("a message of " + sender + " can't be read: " + e.getMessage());
      return;
    }
    server.delivered(sender, parsed);
  }

  @Override
  public void disconnected(String reason) {
    context.log().warning("this node leaves the store: " + reason);
    leave();
  }

  private void write() {
    Path file = context.configuration().state().resolve(CoordinationRole.NAME).resolve("journal");
    try {
      Copy copy = StoreJournal.read(file);
      EventLoop.Timer limit = limitWrite();
      try (StoreJournal journal = new StoreJournal(file, copy)) {
        limit.cancel();
        context.loop().post("journal", () -> enter(copy));
        while (true) {
          List<StoreEffect.Save> saves = new ArrayList<>(List.of(unsaved.take()));
          unsaved.drainTo(saves);
          limit = limitWrite();
          journal.append(saves);
          limit.cancel();
          // The last message supersedes the earlier ones, or their view has ended.
          context.loop().post("saved", () -> multicast(saves.getLast().afterwards()));
        }
      } finally {
        limit.cancel();
      }
    } catch (IOException e) {
      boolean _ = Thread.interrupted(); // or the loop would not take the event
      context.loop().post("disk", () -> disconnected("its journal can't be used: " + e));
    } catch (InterruptedException e) {
      context.log().fine("the journal is closed");
    } finally {
      var _ = context.loop().after(RETRY, "join", this::join);
    }
  }

  private EventLoop.Timer limitWrite() {
    return context
        .loop()
        .after(
            WRITE_LIMIT,
            "time limit",
            () -> disconnected("its journal was not written in time; check the disk"));
  }

  /** The node may have left while the journal was opened. */
  private void enter(Copy copy) {
    if (writer.isPresent()) {
      server.reset(copy);
      engine = Optional.of(EngineLink.open(context, ImmutableMap.of(GROUP, this)));
    }
  }
}
