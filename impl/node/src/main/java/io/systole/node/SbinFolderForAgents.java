package io.systole.node;

import io.systole.node.config.NodeConfiguration;
import io.systole.node.disk.FilePermissionRepair;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;

/**
 * Provides the folder {@code HA_SBIN_DIR}. Agents expect both Pacemaker's commands and system
 * programs such as {@code sm-notify} in it. If Systole's commands are installed in {@code
 * /usr/sbin}, that folder is used. Otherwise, a separate folder has symbolic links to both.
 */
public final class SbinFolderForAgents {

  private static final String SAMPLE = "crm_attribute";

  private final Path system;
  private final Path image;
  private final Path links;
  private Optional<FileTime> linked = Optional.empty();

  public SbinFolderForAgents(NodeConfiguration configuration, Path image) {
    this(Path.of("/usr/sbin"), image, configuration.run().resolve("sbin"));
  }

  public SbinFolderForAgents(Path system, Path image, Path links) {
    this.system = system;
    this.image = image;
    this.links = links;
  }

  /**
   * Returns {@code HA_SBIN_DIR} for agents: {@code /usr/sbin} if Systole is installed there, or
   * else the folder of symbolic links. Until the links exist, returns Systole's own bin folder.
   */
  Path folder() {
    if (isInstalled()) {
      return system;
    }
    return Files.exists(links.resolve(SAMPLE)) ? links : image.resolve("bin");
  }

  /** Updates the symbolic links to system programs, if {@code /usr/sbin} has changed. */
  public synchronized void update(Logger log) {
    Optional<FileTime> changed = Optional.of(FileTime.fromMillis(system.toFile().lastModified()));
    if (changed.equals(linked)) {
      return;
    }
    linked = changed;
    try {
      if (!isInstalled()) {
        link();
      }
    } catch (IOException | UncheckedIOException e) {
      log.log(
          Level.WARNING,
          "agents may not find the programs of {0}; make room in {1} and restart the node: {2}",
          new Object[] {system, links, e});
    }
  }

  private boolean isInstalled() {
    try {
      return system.resolve(SAMPLE).toRealPath().startsWith(image.toRealPath());
    } catch (IOException absent) {
      return false;
    }
  }

  private void link() throws IOException {
    FilePermissionRepair.makePassable(links);
    Map<Path, Path> wanted = programs(system);
    wanted.putAll(programs(image.resolve("bin")));
    for (Path link : programs(links).values()) {
      if (!Files.isSymbolicLink(link)
          || !wanted.remove(link.getFileName(), Files.readSymbolicLink(link))) {
        Files.delete(link);
      }
    }
    for (Map.Entry<Path, Path> program : wanted.entrySet()) {
      Files.createSymbolicLink(links.resolve(program.getKey()), program.getValue());
    }
  }

  private static Map<Path, Path> programs(Path folder) throws IOException {
    Map<Path, Path> byName = new TreeMap<>();
    if (Files.isDirectory(folder)) {
      try (Stream<Path> files = Files.list(folder.toAbsolutePath())) {
        files.forEach(file -> byName.put(file.getFileName(), file));
      }
    }
    return byName;
  }
}
