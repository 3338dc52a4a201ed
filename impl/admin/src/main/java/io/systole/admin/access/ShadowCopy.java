package io.systole.admin.access;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.node.disk.CibCheckpointFiles;
import io.systole.posix.PrivateFiles;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import io.systole.xml.XmlLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A copy of the CIB in a file. Commands work on the copy instead of the cluster's CIB while the
 * variable {@code CIB_shadow} names it.
 */
public record ShadowCopy(String name, Path file) {

  /** The variable that names the copy to work on. */
  public static final String NAME_VARIABLE = "CIB_shadow";

  private static final String FOLDER_VARIABLE = "CIB_shadow_dir";

  private static final String NAME = "[A-Za-z0-9_][A-Za-z0-9_.-]*";

  /** The copy with the given name. Its file need not exist. */
  public static ShadowCopy named(UnaryOperator<String> environment, String name)
      throws AdminException {
    if (!name.matches(NAME)) {
      throw AdminException.usage(
          "'" + name + "' can't be the name of a shadow copy",
          "Use letters, digits, '_', '-' and '.' in it.");
    }
    return new ShadowCopy(name, place(environment, "shadow." + name));
  }

  /** The copy that commands work on, if the environment names one. */
  public static Optional<ShadowCopy> active(UnaryOperator<String> environment)
      throws AdminException {
    String name = environment.apply(NAME_VARIABLE);
    return name.isEmpty() ? Optional.empty() : Optional.of(named(environment, name));
  }

  /**
   * The path of a shadow copy. Unless {@code CIB_shadow_dir} is set, tools such as pcs expect the
   * copy in the CIB's folder. {@code ~/.cib} is used if the user cannot write to that folder, or if
   * the copy already exists there under HOME.
   */
  private static Path place(UnaryOperator<String> environment, String file) {
    String folder = environment.apply(FOLDER_VARIABLE);
    if (!folder.isEmpty()) {
      return Path.of(folder, file);
    }
    String home = environment.apply("HOME");
    Path atHome = Path.of(home.isEmpty() ? "/" : home, ".cib", file);
    boolean administrator =
        home.equals(System.getProperty("user.home")) && Files.isWritable(CibCheckpointFiles.FOLDER);
    return administrator && !Files.exists(atHome)
        ? CibCheckpointFiles.FOLDER.resolve(file)
        : atHome;
  }

  public boolean exists() {
    return Files.exists(file);
  }

  public Element read() throws AdminException {
    if (!exists()) {
      throw new AdminException(
          Kind.NO_SUCH,
          "Could not access shadow instance '" + name + "': No such file or directory",
          "Make it with crm_shadow --create, or unset CIB_shadow.");
    }
    try {
      return Xml.parse(Files.readAllBytes(file), XmlLimits.FILE);
    } catch (XmlException e) {
      throw new AdminException(
          Kind.DATA, "'" + file + "' is not well-formed: " + e.getMessage(), "Mend it first.");
    } catch (IOException e) {
      throw new AdminException(Kind.NO_INPUT, "'" + file + "' can't be read: " + e, "");
    }
  }

  /** Writes a CIB to the copy atomically. Only this user and group can read a new file. */
  public void write(Element cib) throws AdminException {
    Path folder = file.toAbsolutePath().getParent();
    if (folder == null) {
      throw new IllegalStateException(file + " is a file in a folder");
    }
    try {
      PrivateFiles.folder(folder);
      boolean isNew = !exists();
      PrivateFiles.update(file, Xml.writeBare(cib));
      if (isNew) {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
      }
    } catch (IOException e) {
      throw new AdminException(
          Kind.CANNOT_CREATE,
          "'" + file + "' can't be written: " + e,
          "Name another folder by CIB_shadow_dir.");
    }
  }

  public void delete() throws AdminException {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      throw new AdminException(Kind.CANNOT_CREATE, "'" + file + "' can't be removed: " + e, "");
    }
  }
}
