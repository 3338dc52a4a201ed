package io.systole.daemons.executor;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.cib.store.FolderOperations;
import io.systole.daemons.runtime.RoleException;
import io.systole.kernel.NodeName;
import io.systole.node.config.NodeConfiguration;
import io.systole.node.disk.Disk;
import io.systole.protocol.executor.ExecutorJournalCodec;
import io.systole.protocol.executor.ExecutorState;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import io.systole.xml.XmlLimits;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * The journal file that carries an executor's state across restarts. Each line is one entry, and
 * the last entry of each kind counts.
 *
 * <p>The journal is in the run folder, which is in memory. So a failing disk does not stop the
 * executor (ADR 44). A reboot erases the journal, but also ends all resources.
 *
 * <p>If the folder is full, the journal is emptied, so that it is never outdated. It is rewritten
 * when there is space again. If the executor restarts before that, the journal is lost, and the
 * cluster probes the resources. An empty marker file records that loss until the next boot, because
 * resources that the executor does not know may be active.
 */
final class ExecutorJournalFile implements AutoCloseable {

  static final String JOURNAL = "journal";
  private static final String NEW = "journal.new";

  /**
   * The name of the lock file. Older versions used a file named {@code lock}, which any user could
   * open. A new name is needed because an unprivileged process might still hold the old lock.
   */
  static final String LOCK = "in-use";

  static final String REMOTE = "remote-";

  private static final String DAMAGED = "journal.damaged";

  /** The name prefix of the marker file that exists while the journal of this boot has gaps. */
  private static final String INCOMPLETE = "incomplete-";

  /** The XML attribute that marks a journal as the host's copy of a remote node's journal. */
  private static final String COPY = "copy";

  static final String RUN = "run";

  /** The journal is compacted when it exceeds both this and twice its last compacted size. */
  private static final long SMALL_BYTES = 1 << 20;

  private final Disk disk;
  private final Path folder;
  private final String mark;
  private final Logger log;
  private final Disk.OpenFile lock;
  private Disk.OpenFile journal;
  private Optional<Disk.OpenFile> stateLock = Optional.empty();
  private long rewriteAt;
  private boolean broken;
  private boolean copy;
  private boolean forgotten;

  private ExecutorJournalFile(Disk disk, Path folder, String mark, Logger log)
      throws IOException, RoleException {
    this.disk = disk;
    this.folder = folder;
    this.mark = mark;
    this.log = log;
    FolderOperations _ = disk.folder(folder);
    this.lock = disk.open(folder.resolve(LOCK));
    if (!lock.tryLock()) {
      lock.close();
      throw inUse(folder);
    }
    this.journal = disk.open(folder.resolve(JOURNAL));
    this.forgotten = disk.exists(folder.resolve(incomplete()));
  }

  static RoleException inUse(Path folder) {
    return new RoleException(
        "another executor uses " + folder + "; stop it, or give this node folders of its own");
  }

  static ExecutorJournalFile ofNode(Disk disk, NodeConfiguration node, String mark, Logger log)
      throws RoleException {
    Path folder = node.run().resolve(ExecutorRole.NAME);
    boolean first = !disk.exists(folder.resolve(JOURNAL));
    ExecutorJournalFile store = open(disk, folder, mark, log);
    if (disk.isSame(node.state(), node.run())) {
      return store;
    }
    LegacyJournalFolder former =
        new LegacyJournalFolder(disk, node.state().resolve(ExecutorRole.NAME), log);
    try {
      ImmutableSortedMap<String, byte[]> journals = former.read(mark);
      store.stateLock = former.lock();
      store.takeOver(journals, first);
      former.empty();
      return store;
    } catch (RoleException e) {
      store.close();
      throw e;
    }
  }

  /**
   * Imports the journals that an earlier Systole release kept in another folder. If the present
   * folder has a journal too, nobody knows which one is newer. Then the journals are emptied, and
   * the history of operations is marked as lost.
   */
  private void takeOver(ImmutableSortedMap<String, byte[]> journals, boolean first) {
    try {
      // The node's own journal has the empty name, so the descending order writes it last. The
      // journals of remote nodes must exist by then, because the node's journal refers to them.
      for (Map.Entry<String, byte[]> former : journals.descendingMap().entrySet()) {
        disk.folder(folder.resolve(former.getKey()))
            .write(JOURNAL, first ? former.getValue() : new byte[0]);
        if (!first) {
          markForgotten();
        }
      }
    } catch (IOException e) {
      abandon(e);
    }
  }

  /**
   * Opens the journal, and locks it against other processes.
   *
   * @param mark the id of this run of the node; see {@link Platform#runId}
   * @throws RoleException if another process has the lock, or if the folder can't be used
   */
  static ExecutorJournalFile open(Disk disk, Path folder, String mark, Logger log)
      throws RoleException {
    try {
      return new ExecutorJournalFile(disk, folder, mark, log);
    } catch (IOException e) {
      throw new RoleException("can't use " + folder + ": " + e + "; correct its owner or disk", e);
    }
  }

  /** Restores the state from the journal; {@code initial} if it is unreadable or outdated. */
  ExecutorState recall(ExecutorState initial) {
    ExecutorState state;
    try {
      state = read(initial);
    } catch (IOException e) {
      forgotten = true;
      abandon(e);
      return initial;
    } catch (XmlException | IllegalArgumentException | ArithmeticException e) {
      setAside(e);
      return initial;
    }
    replace(state);
    return state;
  }

  ExecutorState recallClaims(ExecutorState initial) {
    ExecutorState claims = recall(initial).onlyClaims(_ -> true);
    replace(claims);
    return claims;
  }

  void replace(ExecutorState state) {
    try {
      rewrite(state);
    } catch (IOException e) {
      abandon(e);
    }
  }

  /** Replaces the whole journal, and records whether it is a copy of a remote node's journal. */
  void replace(ExecutorState state, boolean isCopy) {
    copy = isCopy;
    replace(state);
  }

  boolean isCopy() {
    return copy;
  }

  /** Whether the journal was lost in this boot, so that unknown resources may be active. */
  boolean hasForgotten() {
    return forgotten;
  }

  /**
   * Appends entries to the journal. A journal that is too large or incomplete is rewritten.
   *
   * @param news the new entries, as elements of {@link ExecutorJournalCodec}
   * @param state the whole state, including the new entries
   */
  void remember(ImmutableList<Element> news, ExecutorState state) {
    try {
      if (broken || journal.size() > rewriteAt) {
        rewrite(state);
      } else {
        journal.append(lines(news));
      }
    } catch (IOException e) {
      abandon(e);
    }
  }

  ExecutorJournalFile ofRemote(NodeName node) throws RoleException {
    return open(
        disk,
        folder.resolve(REMOTE + URLEncoder.encode(node.value(), StandardCharsets.UTF_8)),
        mark,
        log);
  }

  /** Whether the journal has all entries. False from a failed write until the next rewrite. */
  boolean isComplete() {
    return !broken;
  }

  void forget() {
    try {
      journal.empty();
      disk.folder(folder).delete(incomplete());
      forgotten = false;
    } catch (IOException e) {
      log.log(Level.WARNING, "an outdated history stays in " + folder, e);
    }
  }

  /**
   * Empties the journal, but keeps the claims of the resources that match the predicate. Call it
   * only after this node's daemons have ended.
   */
  void forgetAllButClaims(ExecutorState recalled, Predicate<String> kept) {
    ExecutorState claims = recalled.onlyClaims(kept);
    forget();
    if (!claims.resources().isEmpty()) {
      replace(claims);
    }
  }

  @Override
  public void close() {
    try {
      journal.close();
      lock.close();
      if (stateLock.isPresent()) {
        stateLock.get().close();
      }
    } catch (IOException e) {
      log.log(Level.WARNING, "closing the history in " + folder + " failed", e);
    }
  }

  private ExecutorState read(ExecutorState initial) throws IOException, XmlException {
    String text = new String(disk.folder(folder).read(JOURNAL), StandardCharsets.UTF_8);
    // Ignore an incomplete last line: the executor acts on an entry only after writing it.
    int end = text.lastIndexOf('\n') + 1;
    ExecutorState state = initial;
    boolean first = true;
    for (String line : text.substring(0, end).lines().toList()) {
      Element element = Xml.parse(line.getBytes(StandardCharsets.UTF_8), XmlLimits.FILE);
      if (first) {
        if (!element.is(RUN) || !element.id().equals(mark)) {
          log.info("the node was restarted, so the history of its resources begins anew");
          return initial;
        }
        copy = element.has(COPY);
        first = false;
      } else {
        state = ExecutorJournalCodec.recall(state, element);
      }
    }
    return state;
  }

  private void rewrite(ExecutorState state) throws IOException {
    FolderOperations files = disk.folder(folder);
    Disk.OpenFile next = disk.open(folder.resolve(NEW));
    try {
      next.empty();
      Element run = Element.of(RUN, "id", mark);
      next.append(lines(ImmutableList.of(copy ? run.with(COPY, "true") : run)));
      next.append(lines(ExecutorJournalCodec.all(state)));
      files.rename(NEW, JOURNAL);
    } catch (IOException e) {
      next.close();
      files.delete(NEW);
      throw e;
    }
    journal.close();
    journal = next;
    rewriteAt = Math.max(SMALL_BYTES, 2 * journal.size());
    if (broken) {
      if (!forgotten) {
        files.delete(incomplete());
      }
      broken = false;
      log.info("the history of the resources is kept again in " + folder);
    }
  }

  private void abandon(IOException cause) {
    if (!broken) {
      broken = true;
      log.log(
          Level.SEVERE,
          "the history of the resources can''t be kept in {0}; make room there. Until then"
              + " nothing is started or promoted on this node: {1}",
          new Object[] {folder, cause});
    }
    try {
      // A file named by incomplete() warns the next executor that journal entries were lost. Create
      // that file by renaming the journal, which works even if the folder is full.
      if (disk.exists(folder.resolve(JOURNAL))) {
        disk.folder(folder).rename(JOURNAL, incomplete());
      }
      journal.empty();
    } catch (IOException e) {
      throw new IllegalStateException("an outdated history stays in " + folder, e);
    }
  }

  private void setAside(Exception cause) {
    log.log(
        Level.SEVERE,
        "the history in {0} is damaged and was set aside as {1}; the cluster probes all resources:"
            + " {2}",
        new Object[] {folder, DAMAGED, cause});
    try {
      markForgotten();
      disk.folder(folder).rename(JOURNAL, DAMAGED);
      broken = true;
    } catch (IOException e) {
      abandon(e);
    }
  }

  private void markForgotten() throws IOException {
    forgotten = true;
    disk.open(folder.resolve(incomplete())).close();
  }

  private String incomplete() {
    return INCOMPLETE + URLEncoder.encode(mark, StandardCharsets.UTF_8);
  }

  private static byte[] lines(ImmutableList<Element> elements) {
    StringBuilder lines = new StringBuilder();
    for (Element element : elements) {
      lines.append(Xml.write(element)).append('\n');
    }
    return lines.toString().getBytes(StandardCharsets.UTF_8);
  }
}
