package io.systole.setup.nodes;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.shell.NodeShell;
import io.systole.cluster.corosync.CorosyncConf;
import io.systole.node.config.DefaultConfiguration;
import io.systole.node.disk.CibCheckpointFiles;
import io.systole.node.disk.FirstStartCib;
import io.systole.posix.PrivateFiles;
import io.systole.xml.Xml;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Writes this machine's files for a cluster on Corosync.
 *
 * @param root the folder below which the files are written
 * @param key a copy of another node's Corosync key file. Without it, an existing key is kept, or a
 *     new key is generated
 * @param force whether existing files are replaced
 */
public record LocalNodeFileWriter(
    NewClusterSettings setup, Path root, Optional<Path> key, boolean force) {

  private static final int KEY_BYTES = 256;

  public Path keyFile() {
    return below(NodeFiles.COROSYNC_KEY);
  }

  /** Checks all files and returns the steps that write them. Changes nothing. */
  public SetupProcedure plan(Consumer<String> notices) throws AdminException {
    List<SetupProcedure.Step> steps = new ArrayList<>();
    Path conf = below(CorosyncConf.DEFAULT);
    try {
      boolean example = isExample(conf);
      text(conf, setup.corosyncConf(), force || example).ifPresent(steps::add);
      if (key.isPresent() || !Files.exists(keyFile())) {
        byte[] bytes = keyBytes();
        if (differs(keyFile(), bytes, force)) {
          steps.add(
              new SetupProcedure.Step("write " + keyFile(), () -> write(keyFile(), bytes, false)));
        }
      }
      String xml =
          Xml.writeIndented(DefaultConfiguration.of(setup.cluster(), setup.self().value()));
      text(below(DefaultConfiguration.FILE), xml, force).ifPresent(steps::add);
      if (isNew()) {
        steps.add(
            new SetupProcedure.Step(
                "give a new cluster the defaults " + FirstStartCib.defaultsInWords(),
                this::markNew));
      }
      if (example && root.equals(Path.of("/"))) {
        steps.add(
            new SetupProcedure.Step(
                "stop Corosync, which runs with its package's example",
                () -> stopExample(notices)));
      }
    } catch (IOException e) {
      throw new AdminException(
          Kind.NO_INPUT, "cannot read the files of this node: " + e, "Run this as root.");
    }
    return new SetupProcedure(ImmutableList.copyOf(steps), ImmutableList.of());
  }

  /** Whether neither Systole nor Pacemaker has stored a CIB on this machine. */
  private boolean isNew() throws IOException {
    for (Path folder : List.of(cibFolder(), below(CibCheckpointFiles.FOLDER))) {
      if (Files.isDirectory(folder)) {
        try (Stream<Path> files = Files.list(folder)) {
          if (files.findAny().isPresent()) {
            return false;
          }
        }
      }
    }
    return true;
  }

  private void markNew() throws AdminException {
    try {
      Files.createDirectories(below(DefaultConfiguration.STATE).getParent());
      FirstStartCib.request(cibFolder());
    } catch (IOException e) {
      throw unwritable(cibFolder(), e);
    }
  }

  private Path cibFolder() {
    return below(DefaultConfiguration.STATE).resolve("cib");
  }

  private Path below(Path absolute) {
    return root.resolve(Path.of("/").relativize(absolute));
  }

  private static Optional<SetupProcedure.Step> text(Path file, String text, boolean replace)
      throws IOException, AdminException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return differs(file, bytes, replace)
        ? Optional.of(
            new SetupProcedure.Step(
                "write " + file,
                text.lines().collect(ImmutableList.toImmutableList()),
                () -> write(file, bytes, true)))
        : Optional.empty();
  }

  private static boolean differs(Path file, byte[] bytes, boolean replace)
      throws IOException, AdminException {
    if (!Files.exists(file)) {
      return true;
    }
    if (Arrays.equals(Files.readAllBytes(file), bytes)) {
      return false;
    }
    if (!replace) {
      throw new AdminException(
          Kind.ERROR, file + " is there already", "Add --force to replace it.");
    }
    return true;
  }

  private byte[] keyBytes() throws AdminException {
    if (key.isPresent()) {
      try {
        return Files.readAllBytes(key.get());
      } catch (IOException e) {
        throw new AdminException(
            Kind.NO_INPUT, "cannot read " + key.get() + ": " + e, "Copy a node's authkey here.");
      }
    }
    byte[] bytes = new byte[KEY_BYTES];
    new SecureRandom().nextBytes(bytes);
    return bytes;
  }

  private static boolean isExample(Path file) throws IOException {
    try {
      return Files.exists(file)
          && CorosyncConf.parse(Files.readString(file, StandardCharsets.ISO_8859_1)).isExample();
    } catch (CorosyncConf.MalformedException somebodyWroteIt) {
      return false;
    }
  }

  private static void stopExample(Consumer<String> notices) throws AdminException {
    if (NodeShell.local(NodeShell.BRIEF).ask("systemctl stop corosync.service").isEmpty()) {
      notices.accept("if Corosync runs, restart it: it has an example's nodes");
    }
  }

  private static void write(Path file, byte[] bytes, boolean readable) throws AdminException {
    Path fresh = file.resolveSibling("." + file.getFileName() + ".new");
    try {
      Files.createDirectories(file.getParent());
      Files.deleteIfExists(fresh);
      PrivateFiles.write(fresh, bytes);
      if (readable) {
        Files.setPosixFilePermissions(fresh, PosixFilePermissions.fromString("rw-r--r--"));
      }
      PrivateFiles.synchronise(fresh);
      PrivateFiles.rename(fresh, file);
    } catch (IOException e) {
      throw unwritable(file, e);
    }
  }

  private static AdminException unwritable(Path file, IOException e) {
    return new AdminException(Kind.ERROR, "cannot write " + file + ": " + e, "Run this as root.");
  }
}
