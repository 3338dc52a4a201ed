package io.systole.node.disk;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.node.config.NodeConfiguration;
import io.systole.node.journal.JournalFiles;
import io.systole.posix.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.function.Predicate;
import java.util.logging.Logger;
import java.util.stream.Stream;

/** Corrects the permissions of a node's files, which an earlier version left world-readable. */
public final class FilePermissionRepair {

  public static final String TRACE_SUFFIX = ".ndjson";

  /** The name of the state folder's subfolder for snapshots, which are the inputs of plans. */
  public static final String PLANS = "plans";

  private static final ImmutableSet<String> OURS =
      ImmutableSet.of("cib", "cib-history", "executor", JournalFiles.FOLDER, PLANS, "secrets");

  /** A folder that is not Systole's, but exists in the root of each file system. */
  private static final String LOST_AND_FOUND = "lost+found";

  /** The sticky bit. It marks a folder, such as {@code /tmp}, that users share on purpose. */
  private static final int STICKY = 01000;

  private FilePermissionRepair() {}

  /** Corrects the permissions of the node's files. A failure is only logged as a warning. */
  public static void correct(NodeConfiguration configuration, Logger log) {
    try {
      for (String failure : new LocalDisk().inTime(() -> corrected(configuration))) {
        log.warning("others may read or change " + failure + "; correct its owner and mode");
      }
    } catch (IOException e) {
      log.warning("the modes of this node's files can't be checked: " + e);
    }
  }

  /**
   * Creates a folder for sockets or for agents' files. Only the daemons' user may create files in
   * the folder. Everybody may enter it, since each file is protected by its own mode.
   */
  public static void makePassable(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      Files.createDirectories(folder);
      Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
  }

  private static ImmutableList<String> corrected(NodeConfiguration configuration)
      throws IOException {
    ImmutableList.Builder<String> failures = ImmutableList.builder();
    failures.addAll(
        correct(
            configuration.state(), FilePermissionRepair::isState, FilePermissionRepair::isPlain));
    if (configuration.trace().isPresent()) {
      failures.addAll(
          correct(configuration.trace().get(), FilePermissionRepair::isTrace, _ -> false));
    }
    Path run = configuration.run();
    if (Files.isDirectory(run) && !isShared(run)) {
      try {
        PrivateFiles.protect(run.toRealPath());
      } catch (IOException e) {
        failures.add(run + ": " + e);
      }
    }
    return failures.build();
  }

  /**
   * Corrects the permissions of a whole folder, if only Systole uses the folder. If other programs
   * seem to use it too, only Systole's own files are corrected.
   *
   * @param ours matches Systole's own files
   * @param neutral matches files that any folder may contain, such as {@code lost+found}
   */
  private static ImmutableList<String> correct(
      Path folder, Predicate<Path> ours, Predicate<Path> neutral) throws IOException {
    if (!Files.isDirectory(folder)) {
      return ImmutableList.of();
    }
    ImmutableList<Path> all;
    try (Stream<Path> files = Files.list(folder)) {
      all = files.collect(ImmutableList.toImmutableList());
    }
    if (!isShared(folder) && all.stream().allMatch(ours.or(neutral))) {
      return PrivateFiles.correct(folder.toRealPath());
    }
    ImmutableList.Builder<String> failures = ImmutableList.builder();
    for (Path file : all) {
      if (ours.test(file)) {
        failures.addAll(PrivateFiles.correct(file));
      }
    }
    return failures.build();
  }

  private static boolean isState(Path file) {
    return OURS.contains(file.getFileName().toString());
  }

  private static boolean isTrace(Path file) {
    return file.toString().endsWith(TRACE_SUFFIX);
  }

  private static boolean isPlain(Path file) {
    return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) || file.endsWith(LOST_AND_FOUND);
  }

  private static boolean isShared(Path folder) throws IOException {
    return ((int) Files.getAttribute(folder, "unix:mode") & STICKY) != 0;
  }
}
