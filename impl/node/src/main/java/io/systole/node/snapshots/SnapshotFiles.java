package io.systole.node.snapshots;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Multiset;
import io.systole.cib.options.OptionValues;
import io.systole.cib.store.FolderOperations;
import io.systole.node.disk.Disk;
import io.systole.node.disk.FilePermissionRepair;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The snapshot files of a node. Each method may block. The scheduler and the controller both add
 * files, without a lock: they add different series, and deleting a file twice is harmless.
 *
 * <p>A file is written under its final name. If a power loss truncates the file, readers skip it,
 * because its size differs from the size in its name, or its checksum is wrong.
 */
public final class SnapshotFiles {

  /** The name of the snapshots' folder within the node's state folder. */
  public static final String FOLDER = FilePermissionRepair.PLANS;

  /** The maximum total size of all snapshot files. */
  static final long MAX_BYTES = 128L << 20;

  /** Snapshots must leave this much disk space free, because the CIB needs the space. */
  static final long RESERVE_BYTES = 64L << 20;

  /** Each file counts in whole blocks, so {@code MAX_BYTES} also limits the number of files. */
  private static final int BLOCK_BYTES = 4096;

  private static final Comparator<SnapshotName> BY_NUMBER =
      Comparator.comparingLong(SnapshotName::number).thenComparing(SnapshotName::series);

  private final Disk disk;
  private final Path folder;

  public SnapshotFiles(Disk disk, Path state) {
    this.disk = disk;
    this.folder = state.resolve(FOLDER);
  }

  /** The names of all snapshots, in the order in which the files were written. */
  public List<SnapshotName> list() throws IOException {
    if (!disk.exists(folder)) {
      return List.of();
    }
    return disk.folder(folder).list().stream()
        .flatMap(file -> SnapshotName.parse(file).stream())
        .sorted(BY_NUMBER)
        .toList();
  }

  /**
   * The compressed content of a file.
   *
   * @throws IOException also if the file is incomplete
   */
  public byte[] read(SnapshotName name) throws IOException {
    if (!disk.exists(folder)) {
      throw new IOException(folder + " does not exist");
    }
    byte[] packed = disk.folder(folder).read(name.file());
    if (packed.length != name.bytes()) {
      throw new IOException("it has " + packed.length + " of " + name.bytes() + " bytes");
    }
    return packed;
  }

  /** Adds a snapshot. Deletes the oldest snapshots if their number or total size is too great. */
  public void add(SnapshotKind series, long millis, byte[] packed, OptionValues options)
      throws IOException {
    FolderOperations files = disk.folder(folder);
    List<SnapshotName> all = new ArrayList<>(list());
    long used = all.stream().mapToLong(SnapshotFiles::room).sum();
    long spare = Math.clamp(disk.freeBytes(folder) - RESERVE_BYTES, 0, MAX_BYTES);
    long budget = Math.min(MAX_BYTES, used + spare);
    long number = all.isEmpty() ? 1 : all.getLast().number() + 1;
    SnapshotName name = new SnapshotName(series, number, Math.max(0, millis), packed.length);
    if (room(name) > budget) {
      throw new IOException("the disk has less than " + (RESERVE_BYTES >> 20) + " MB free");
    }
    all.add(name);
    List<SnapshotName> surplus = surplus(all, options, budget);
    if (!surplus.contains(name)) {
      write(files, name.file(), packed);
    }
    for (SnapshotName old : surplus) {
      files.delete(old.file());
    }
  }

  /** Deletes the oldest snapshots until their number and total size are within the limits. */
  public void prune(OptionValues options) throws IOException {
    for (SnapshotName old : surplus(list(), options, MAX_BYTES)) {
      disk.folder(folder).delete(old.file());
    }
  }

  private static List<SnapshotName> surplus(
      List<SnapshotName> all, OptionValues options, long budget) {
    List<SnapshotName> surplus = new ArrayList<>();
    Multiset<SnapshotKind> counted = EnumMultiset.create(SnapshotKind.class);
    long bytes = 0;
    for (SnapshotName name : all.reversed()) {
      long most = options.number(name.series().limit());
      boolean fits = most < 0 || counted.count(name.series()) < most;
      if (fits) {
        counted.add(name.series());
        bytes += room(name);
      }
      if (!fits || bytes > budget) {
        surplus.add(name);
      }
    }
    return surplus;
  }

  /** Writes a file and syncs it, since the last plans before a power loss matter most. */
  private static void write(FolderOperations files, String file, byte[] packed) throws IOException {
    try {
      files.write(file, packed);
      files.sync(file);
      files.syncFolder();
    } catch (IOException e) {
      try {
        files.delete(file);
      } catch (IOException undeletable) {
        e.addSuppressed(undeletable);
      }
      throw e;
    }
  }

  private static long room(SnapshotName name) {
    return (long) Math.ceilDiv(name.bytes(), BLOCK_BYTES) * BLOCK_BYTES;
  }
}
