package io.systole.daemons.controller;

import io.systole.cib.store.FolderOperations;
import io.systole.daemons.runtime.Platform;
import io.systole.daemons.runtime.RoleContext;
import io.systole.kernel.StepCause;
import io.systole.protocol.controller.ControllerEvent;
import io.systole.protocol.controller.VotesCodec;
import io.systole.protocol.leadership.Votes;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import io.systole.xml.XmlLimits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Stores this node's record of which node holds each vote. The file lies beside the stored CIB, so
 * that both are removed together. Without the file, each node is assumed to hold its own vote.
 */
final class VoteFile implements AutoCloseable {

  private static final String NAME = "votes.xml";
  private static final String TEMPORARY = "votes.tmp";
  private static final String FORMAT = "1";

  private final RoleContext context;
  private final Path folder;

  /** Created at the first write, since most clusters never store votes. */
  private Optional<Platform.Worker> thread = Optional.empty();

  /** Whether the last write failed, to log a lasting failure once. Only the loop uses it. */
  private boolean failing;

  VoteFile(RoleContext context) {
    this.context = context;
    this.folder = context.configuration().state().resolve("cib");
  }

  Optional<Votes> load() {
    if (!context.platform().disk().exists(folder.resolve(NAME))) {
      return Optional.of(Votes.NONE);
    }
    try {
      FolderOperations files = context.platform().disk().folder(folder);
      Element stored = Xml.parse(files.read(NAME), XmlLimits.FILE);
      if (!stored.is(VotesCodec.VOTES) || !stored.attribute("format", "").equals(FORMAT)) {
        throw new IOException("it is not <votes> of format " + FORMAT);
      }
      // Make the file durable: an earlier process might have died between rename and sync.
      files.syncFolder();
      return Optional.of(VotesCodec.read(stored));
    } catch (IOException | XmlException | IllegalArgumentException e) {
      context
          .log()
          .severe(
              folder.resolve(NAME)
                  + " can't be read: "
                  + e.getMessage()
                  + "; this node's votes for changes of the configuration count again when all"
                  + " nodes have met");
      return Optional.empty();
    }
  }

  void store(Votes votes, ControllerEventListener listener) {
    Platform.Worker worker = thread.orElseGet(() -> context.platform().worker("votes"));
    thread = Optional.of(worker);
    worker.execute(() -> {
      Optional<IOException> failure = write(votes);
      context
          .loop()
          .post(
              "end of storing votes",
              () -> listener.handle(result(votes, failure), new StepCause.Local("disk")));
    });
  }

  private Optional<IOException> write(Votes votes) {
    String text = Xml.writeIndented(VotesCodec.write(votes).with("format", FORMAT));
    try {
      FolderOperations files = context.platform().disk().folder(folder);
      files.write(TEMPORARY, text.getBytes(StandardCharsets.UTF_8));
      files.sync(TEMPORARY);
      files.rename(TEMPORARY, NAME);
      files.syncFolder();
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(e);
    }
  }

  private ControllerEvent result(Votes votes, Optional<IOException> failure) {
    if (failure.isPresent() && !failing) {
      context
          .log()
          .warning(
              "the votes can't be stored in " + folder + ": " + failure.get() + "; check the disk");
    }
    failing = failure.isPresent();
    return failing ? new ControllerEvent.VotesNotStored() : new ControllerEvent.VotesStored(votes);
  }

  @Override
  public void close() {
    thread.ifPresent(Platform.Worker::close);
  }
}
