package io.systole.daemons.coordination;

import com.google.common.collect.ImmutableList;
import com.google.protobuf.ByteString;
import io.systole.coordination.JournalPositionFile;
import io.systole.coordination.SnapshotFile;
import io.systole.coordination.StoreJournal;
import io.systole.coordination.replica.StoreCopy;
import io.systole.coordination.replica.StoreEffect;
import io.systole.coordination.store.Store;
import io.systole.daemons.runtime.RoleContext;
import io.systole.posix.PrivateFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * The files of a replica, and the thread that writes them. The thread ends at the first error. The
 * listener is called on the event loop.
 */
final class ReplicaDisk {
  /** The most queued writes. A disk that falls further behind counts as failed. */
  private static final int MAX_UNSAVED = 65_536;

  private static final String DISPLACED = "displaced-";

  private final RoleContext context;
  private final Listener listener;
  private final Path folder;
  private final BlockingQueue<StoreEffect> unsaved = new LinkedBlockingQueue<>(MAX_UNSAVED);
  private final Thread thread =
      Thread.ofPlatform().daemon().name("store-journal").unstarted(this::run);
  private volatile Optional<Write> writing = Optional.empty();
  private volatile boolean closed;

  interface Listener {
    void opened(StoreCopy copy);

    /** The given write and all earlier writes have reached the disk. */
    void saved(StoreEffect.Save save);

    /** No more writes are possible: the writer thread has ended, and the files are closed. */
    void failed(String reason);
  }

  /**
   * A disk write that is in progress.
   *
   * @param wholeBytes the size of the store images being written; 0 if only records are appended
   */
  record Write(long number, long wholeBytes) {}

  ReplicaDisk(RoleContext context, Listener listener) {
    this.context = context;
    this.listener = listener;
    this.folder = folder(context);
  }

  private static Path folder(RoleContext context) {
    return context.configuration().state().resolve(CoordinationRole.NAME);
  }

  /** Lists the backups that this node made before adopting a peer's copy. The call blocks. */
  static ImmutableList<Path> displaced(RoleContext context) throws IOException {
    if (!Files.isDirectory(folder(context))) {
      return ImmutableList.of();
    }
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(folder(context), DISPLACED + "*.snapshot")) {
      return ImmutableList.sortedCopyOf(files);
    }
  }

  void start() {
    thread.start();
  }

  boolean offer(StoreEffect effect) {
    return unsaved.offer(effect);
  }

  Optional<Write> writing() {
    return writing;
  }

  void close() {
    closed = true;
    // The call to interrupt() closes the journal's file, and so blocks while a disk write hangs.
    // Make that call on a helper thread.
    context.platform().aside("end of the journal", thread::interrupt);
  }

  private void run() {
    String reason = "its journal is closed";
    try (JournalPositionFile mark =
        new JournalPositionFile(
            PrivateFiles.folder(folder).resolveSibling(CoordinationRole.NAME + ".mark"))) {
      StoreJournal.Opened opened = open();
      try (StoreJournal journal = opened.journal()) {
        StoreCopy copy = checked(opened.copy(), mark);
        journal.append(List.of(copy.savePosition()));
        mark.write(copy.position());
        report(() -> listener.opened(copy));
        for (long number = 0; !closed; number++) {
          writeNext(journal, mark, number);
        }
      }
    } catch (IOException e) {
      reason = "its journal can't be used: " + e;
    } catch (InterruptedException e) {
      context.log().fine(reason);
    }
    boolean _ = Thread.interrupted(); // or the loop would not take the event
    writing = Optional.empty();
    String why = reason;
    context.loop().post("disk", () -> listener.failed(why));
  }

  /**
   * Opens the journal. If the file is damaged, a backup of it is kept. The replica then starts with
   * the readable part, marked as possibly outdated.
   */
  private StoreJournal.Opened open() throws IOException {
    Path file = folder.resolve("journal");
    try {
      return StoreJournal.open(file);
    } catch (StoreJournal.Damaged e) {
      Path kept = folder.resolve("journal.damaged");
      context.log().warning(e.getMessage() + ". It is kept as " + kept + ".");
      Files.deleteIfExists(kept);
      Files.createLink(kept, file);
      StoreCopy copy = e.readable().orElse(StoreCopy.EMPTY).inDoubt();
      return new StoreJournal.Opened(new StoreJournal(file, copy), copy);
    }
  }

  private StoreCopy checked(StoreCopy copy, JournalPositionFile mark) {
    if (!copy.position().getDoubtful() && mark.isAheadOf(copy.position())) {
      context
          .log()
          .warning("the journal in " + folder + " was removed, or replaced by an older one");
      return copy.inDoubt();
    }
    return copy;
  }

  private void writeNext(StoreJournal journal, JournalPositionFile mark, long number)
      throws IOException, InterruptedException {
    List<StoreEffect> effects = new ArrayList<>();
    effects.add(unsaved.take());
    unsaved.drainTo(effects);
    writing =
        Optional.of(new Write(number, effects.stream().mapToLong(ReplicaDisk::wholeBytes).sum()));
    List<StoreEffect.Save> records = new ArrayList<>();
    Optional<StoreEffect.Save> last = Optional.empty();
    for (StoreEffect effect : effects) {
      if (effect instanceof StoreEffect.SetAside(Store store)) {
        setAside(store);
      } else if (effect instanceof StoreEffect.Save save) {
        last = Optional.of(save);
        records.add(save);
        if (save.isWhole()) {
          records.clear();
          journal.replace(save.copy());
        }
      }
    }
    journal.append(records);
    if (last.isPresent()) {
      StoreEffect.Save save = last.get();
      // Keep the log position in a second file, so that a later start notices a lost journal.
      mark.write(save.copy().position());
      report(() -> listener.saved(save));
    }
    writing = Optional.empty();
  }

  private static long wholeBytes(StoreEffect effect) {
    return switch (effect) {
      case StoreEffect.SetAside(Store store) -> store.bytes();
      case StoreEffect.Save save when save.isWhole() ->
          save.copy().store().bytes() + save.copy().store().history().bytes();
      default -> 0;
    };
  }

  private void setAside(Store store) throws IOException {
    Path unfinished = folder.resolve(DISPLACED + "new");
    try (FileChannel file =
            PrivateFiles.open(
                unfinished,
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE,
                StandardOpenOption.TRUNCATE_EXISTING);
        FileChannel names = FileChannel.open(folder)) {
      OutputStream out = Channels.newOutputStream(file);
      for (Iterator<ByteString> pieces = SnapshotFile.pieces(store); pieces.hasNext(); ) {
        pieces.next().writeTo(out);
      }
      file.force(false);
      Files.move(
          unfinished,
          folder.resolve(DISPLACED + store.revision() + ".snapshot"),
          StandardCopyOption.ATOMIC_MOVE);
      names.force(true);
    }
  }

  private void report(Runnable event) {
    context
        .loop()
        .handle(
            "journal",
            () -> {
              if (!closed) {
                event.run();
              }
            });
  }
}
