package io.systole.daemons.runtime;

import io.systole.node.disk.FilePermissionRepair;
import io.systole.posix.PrivateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Identifies one boot of this node, from power-on to power-off. No resource survives a power-off,
 * so recorded operations and attributes are valid only during their own boot.
 */
public final class BootId {

  private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");
  private static final String FILE = "run-id";

  /** Marks a boot id that could not be stored. Such an id is lost when the process ends. */
  private static final String UNKEPT = "unkept-";

  private BootId() {}

  /** Whether the id was saved to a file. If not, a mere daemon restart looks like a new boot. */
  public static boolean isKept(String mark) {
    return !mark.startsWith(UNKEPT);
  }

  /**
   * Returns the node's boot id: the kernel's boot id, plus a random id stored in {@code memory}.
   * The random part is for nodes that share a machine, and so lose power while the kernel runs on.
   *
   * @param memory a folder that is lost with the node's power; it is created if it is missing
   */
  public static String of(Path memory, Logger log) {
    try {
      return Files.readString(BOOT_ID).strip() + "/" + own(memory);
    } catch (IOException e) {
      log.log(
          Level.WARNING,
          "can''t keep the id of this run in {0}, so a restart of the daemons forgets the node''s"
              + " transient attributes and the history of its resources; make room or correct the"
              + " folder''s owner: {1}",
          new Object[] {memory, e});
      return UNKEPT + UUID.randomUUID();
    }
  }

  /**
   * Reads the node's boot id without creating a file. The id is the kernel's boot id plus a random
   * part from a file. The random part is omitted if this user cannot read that file.
   */
  public static String visible(Path memory) throws IOException {
    Path file = memory.resolve(FILE);
    String kernel = Files.readString(BOOT_ID).strip() + "/";
    return Files.isReadable(file) ? kernel + read(file) : kernel;
  }

  private static String read(Path file) throws IOException {
    return Files.readString(file, StandardCharsets.US_ASCII).strip();
  }

  private static String own(Path memory) throws IOException {
    FilePermissionRepair.makePassable(memory);
    Path file = memory.resolve(FILE);
    if (Files.notExists(file)) {
      make(file);
    }
    return read(file);
  }

  /** Creates the id file atomically, by a hard link, since several roles may try at once. */
  private static void make(Path file) throws IOException {
    String id = UUID.randomUUID().toString();
    Path draft = file.resolveSibling("." + id);
    try {
      PrivateFiles.write(draft, id);
      Files.createLink(file, draft);
    } catch (FileAlreadyExistsException anotherRoleWasFirst) {
      // Another role has created the file first, and the id in that file is used.
    } finally {
      Files.deleteIfExists(draft);
    }
  }
}
