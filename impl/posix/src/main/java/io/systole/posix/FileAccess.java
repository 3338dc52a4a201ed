package io.systole.posix;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.attribute.UserPrincipalNotFoundException;

/**
 * The owner, group and mode of a file or folder. The JDK can read and set these, so no native
 * library delays the start of a process.
 *
 * @param owner a user's name or number
 * @param group a group's name or number
 * @param mode the mode as {@code ls -l} prints it, without the type: {@code rw-r-----}
 */
public record FileAccess(String owner, String group, String mode) {

  /** Checks the mode, so that a mistake shows before a file is changed. */
  public FileAccess {
    var _ = PosixFilePermissions.fromString(mode);
  }

  /**
   * Reads the current owner, group and mode of a file.
   *
   * @throws PosixException if the file is not there
   */
  public static FileAccess of(Path file) throws PosixException {
    try {
      var now = view(file).readAttributes();
      return new FileAccess(
          now.owner().getName(),
          now.group().getName(),
          PosixFilePermissions.toString(now.permissions()));
    } catch (IOException e) {
      throw failed("read", file, e);
    }
  }

  /**
   * Sets owner, group and mode of a regular file or a folder. A symbolic link is refused, since
   * anyone who may write to the folder could point a link at any file.
   *
   * @throws PosixException if an account does not exist, or this user may not make the change
   */
  public void applyTo(Path file) throws PosixException {
    UserPrincipalLookupService accounts = file.getFileSystem().getUserPrincipalLookupService();
    UserPrincipal newOwner = find("user", owner, accounts::lookupPrincipalByName);
    GroupPrincipal newGroup = find("group", group, accounts::lookupPrincipalByGroupName);
    if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
        && !Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
      throw new PosixException(
          file + " is neither a regular file nor a folder",
          "create it, or give the path that a link leads to");
    }
    try {
      // Set the mode last, since a change of the owner clears some bits.
      PosixFileAttributeView view = view(file);
      view.setOwner(newOwner);
      view.setGroup(newGroup);
      view.setPermissions(PosixFilePermissions.fromString(mode));
    } catch (IOException e) {
      throw failed("set", file, e);
    }
  }

  /** Finds an account by its name. */
  @FunctionalInterface
  private interface Lookup<T> {
    T find(String name) throws IOException;
  }

  private static <T> T find(String kind, String name, Lookup<T> lookup) throws PosixException {
    try {
      return lookup.find(name);
    } catch (UserPrincipalNotFoundException e) {
      throw new PosixException(
          "there is no " + kind + " '" + name + "'", "create it, or correct the configuration", e);
    } catch (IOException e) {
      throw new PosixException(
          "can't look up " + kind + " '" + name + "': " + e, "see that 'getent' works", e);
    }
  }

  private static PosixFileAttributeView view(Path file) {
    return Files.getFileAttributeView(
        file, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
  }

  private static PosixException failed(String what, Path file, IOException e) {
    return new PosixException(
        "can't " + what + " owner and mode of " + file + ": " + e,
        e instanceof NoSuchFileException
            ? "see that it exists"
            : "run this as root, or as the owner of the file and a member of the group",
        e);
  }
}
