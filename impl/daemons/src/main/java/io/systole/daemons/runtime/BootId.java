package io.systole.daemons.runtime;

import io.systole.node.disk.NodeFolders;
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
 * Names one run of this node, from when it gets power until it loses it. What an executor remembers
 * of another run is void, since nothing of what ran then runs now. So are the node's attributes.
 */
public final class BootId {

  private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");
  private static final String FILE = "run-id";

  /** Begins a mark that lasts only as long as its process. */
  private static final String UNKEPT = "unkept-";

  private BootId() {}

  /** Whether another mark than this one proves that the node has lost its power. */
  public static boolean isKept(String mark) {
    return !mark.startsWith(UNKEPT);
  }

  /**
   * The mark of this run: the kernel's, and one in a folder that is lost with the node's power,
   * which distinguishes the runs of a node that shares its machine with others.
   *
   * @param memory the folder; it is made if it is not there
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

  /** As much of the mark of this run as this user may read. It makes no file. */
  public static String visible(Path memory) throws IOException {
    Path file = memory.resolve(FILE);
    String kernel = Files.readString(BOOT_ID).strip() + "/";
    return Files.isReadable(file) ? kernel + read(file) : kernel;
  }

  private static String read(Path file) throws IOException {
    return Files.readString(file, StandardCharsets.US_ASCII).strip();
  }

  private static String own(Path memory) throws IOException {
    NodeFolders.makePassable(memory);
    Path file = memory.resolve(FILE);
    if (Files.notExists(file)) {
      make(file);
    }
    return read(file);
  }

  /** Roles start at the same time. A link is made whole, and by one of them alone. */
  private static void make(Path file) throws IOException {
    String id = UUID.randomUUID().toString();
    Path draft = file.resolveSibling("." + id);
    try {
      PrivateFiles.write(draft, id);
      Files.createLink(file, draft);
    } catch (FileAlreadyExistsException anotherRoleWasFirst) {
      // Its id holds for all.
    } finally {
      Files.deleteIfExists(draft);
    }
  }
}
