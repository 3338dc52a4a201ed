package io.systole.simulation;

import com.google.common.collect.ImmutableList;
import io.systole.cib.store.FolderOperations;
import io.systole.node.disk.Disk;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A node's files. A loss of power keeps what was synced, and of the rest what chance decides. The
 * disk can be full, read-only, slow, or lie about a sync.
 */
final class SimulatedDisk implements Disk {

  private final Path memory;
  private final Draws draws;
  private final Health health;
  private final Map<Path, Folder> folders = new TreeMap<>();
  private boolean full;
  private boolean lying;
  private boolean lied;
  private long commits;
  private long appends;

  /** The content of a file, whatever its name is. */
  private static final class Content {
    private final ByteArrayOutputStream written = new ByteArrayOutputStream();
    private boolean synced;
    private boolean saidSynced;
    private boolean locked;
  }

  /** Makes an empty disk. What is below {@code memory} never outlives a loss of power. */
  SimulatedDisk(Path memory, Draws draws, Health health) {
    this.health = health;
    this.memory = memory;
    this.draws = draws;
  }

  void fill(boolean nowFull) {
    full = nowFull;
  }

  boolean isFull() {
    return full;
  }

  void lie(boolean nowLying) {
    lying = nowLying;
  }

  /** How often a new file was reported to be on stable storage, with its name. */
  long commits() {
    return commits;
  }

  /** How often something was appended to an open file, or refused for want of room. */
  long appends() {
    return appends;
  }

  /** The process that held the locks has ended. */
  void unlock() {
    folders.values().forEach(folder -> folder.names.values().forEach(file -> file.locked = false));
  }

  /**
   * Forgets what a loss of power takes.
   *
   * @param flushes whether some of what was not synced has reached the disk all the same
   * @return whether that may include what the disk had reported as synced
   */
  boolean losePower(boolean flushes) {
    folders.keySet().removeIf(path -> path.startsWith(memory));
    folders.values().forEach(folder -> folder.losePower(flushes));
    unlock();
    boolean betrayed = lied;
    lied = false;
    return betrayed;
  }

  @Override
  public FolderOperations folder(Path folder) {
    return folders.computeIfAbsent(folder, _ -> new Folder(folder.startsWith(memory)));
  }

  @Override
  public boolean exists(Path path) {
    return folders.containsKey(path)
        || parent(path).filter(folder -> folder.names.containsKey(name(path))).isPresent();
  }

  @Override
  public OpenFile open(Path file) throws IOException {
    Folder folder = parent(file).orElseThrow(() -> new NoSuchFileException(file.toString()));
    folder.requireWritable();
    return new Handle(folder, folder.names.computeIfAbsent(name(file), _ -> new Content()));
  }

  private Optional<Folder> parent(Path path) {
    return Optional.ofNullable(path.getParent()).map(folders::get);
  }

  private static String name(Path path) {
    return String.valueOf(path.getFileName());
  }

  private void add(Folder folder, Content content, byte[] bytes) throws IOException {
    content.synced = false;
    content.saidSynced = false;
    if (bytes.length > 0 && (full || folder.suffers(Sickness.DISK_FULL))) {
      content.written.write(bytes, 0, draws.below(bytes.length));
      throw new IOException("No space left on device");
    }
    content.written.writeBytes(bytes);
  }

  private final class Folder implements FolderOperations {

    private final boolean inMemory;
    private TreeMap<String, Content> names = new TreeMap<>();
    private TreeMap<String, Content> syncedNames = new TreeMap<>();
    private Optional<Content> renamed = Optional.empty();

    Folder(boolean inMemory) {
      this.inMemory = inMemory;
    }

    /** A sick disk does not affect a folder in memory. */
    boolean suffers(Sickness kind) {
      return !inMemory && health.suffers(kind);
    }

    void requireWritable() throws IOException {
      if (suffers(Sickness.DISK_READ_ONLY)) {
        throw new IOException("Read-only file system");
      }
    }

    @Override
    public ImmutableList<String> list() {
      return ImmutableList.copyOf(names.keySet());
    }

    @Override
    public byte[] read(String name) throws IOException {
      return content(name).written.toByteArray();
    }

    @Override
    public void write(String name, byte[] bytes) throws IOException {
      requireWritable();
      Content content = names.computeIfAbsent(name, _ -> new Content());
      content.written.reset();
      add(this, content, bytes);
    }

    @Override
    public void sync(String name) throws IOException {
      Content content = content(name);
      content.saidSynced = true;
      content.synced |= !lying;
      lied |= lying;
    }

    @Override
    public void rename(String from, String to) throws IOException {
      requireWritable();
      Content content = content(from);
      names.remove(from);
      names.put(to, content);
      renamed = Optional.of(content);
    }

    @Override
    public void delete(String name) throws IOException {
      requireWritable();
      names.remove(name);
    }

    @Override
    public void syncFolder() {
      commits += renamed.filter(content -> content.saidSynced).isPresent() ? 1 : 0;
      renamed = Optional.empty();
      lied |= lying;
      if (!lying) {
        syncedNames = new TreeMap<>(names);
      }
    }

    void losePower(boolean flushes) {
      if (!flushes || draws.chance(500)) {
        names = syncedNames;
      }
      for (Content content : names.values()) {
        if (!content.synced && !(flushes && draws.chance(500))) {
          content.written.reset();
        }
        content.synced = true;
      }
      syncedNames = new TreeMap<>(names);
    }

    private Content content(String name) throws NoSuchFileException {
      return Optional.ofNullable(names.get(name)).orElseThrow(() -> new NoSuchFileException(name));
    }

    @Override
    public String toString() {
      return "a simulated folder";
    }
  }

  private final class Handle implements OpenFile {

    private final Folder folder;
    private final Content content;
    private boolean holdsLock;

    Handle(Folder folder, Content content) {
      this.folder = folder;
      this.content = content;
    }

    @Override
    public void append(byte[] bytes) throws IOException {
      appends++;
      folder.requireWritable();
      add(folder, content, bytes);
    }

    @Override
    public long size() {
      return content.written.size();
    }

    @Override
    public void empty() throws IOException {
      folder.requireWritable();
      content.written.reset();
    }

    @Override
    public boolean tryLock() {
      holdsLock = !content.locked;
      content.locked = true;
      return holdsLock;
    }

    @Override
    public void close() {
      content.locked &= !holdsLock;
    }
  }
}
