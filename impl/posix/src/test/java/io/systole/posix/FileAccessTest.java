package io.systole.posix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FileAccessTest {

  @TempDir Path folder;

  @Test
  @DisplayName("a file gets the owner, the group and the mode")
  @Tag("lab")
  void file() throws Exception {
    Path file = Files.createFile(folder.resolve("file"));
    FileAccess access = access("daemon", "adm", "rw-r-----");
    access.applyTo(file);
    assertEquals("daemon adm 640", stat(file));
    assertEquals(access, FileAccess.of(file));
  }

  @Test
  @DisplayName("numbers of accounts are as good as names")
  @Tag("lab")
  void numbers() throws Exception {
    access("4321", "1234", "rwx--x---").applyTo(folder);
    assertEquals(
        "4321 1234 710", Programs.run("stat", "-c", "%u %g %a", folder.toString()).strip());
  }

  @Test
  @DisplayName("a symbolic link is refused, and what it leads to stays as it is")
  void link() throws Exception {
    Path file = Files.createFile(folder.resolve("file"));
    String before = stat(file);
    Path link = Files.createSymbolicLink(folder.resolve("link"), file);
    PosixException refused =
        assertThrows(
            PosixException.class, () -> new FileAccess("root", "root", "rwxrwxrwx").applyTo(link));
    assertTrue(refused.reason().contains(link.toString()));
    assertEquals(before, stat(file));
  }

  @Test
  @DisplayName("what is not there is named with what to do")
  void absent() throws Exception {
    Path file = Files.createFile(folder.resolve("file"));
    String before = stat(file);
    PosixException noGroup =
        assertThrows(
            PosixException.class,
            () -> new FileAccess("root", "no-such-group", "rw-------").applyTo(file));
    assertTrue(noGroup.reason().contains("'no-such-group'"), noGroup.reason());
    assertEquals(before, stat(file));
    PosixException noFile =
        assertThrows(PosixException.class, () -> FileAccess.of(folder.resolve("none")));
    assertEquals("see that it exists", noFile.remedy());
    assertThrows(IllegalArgumentException.class, () -> new FileAccess("root", "root", "640"));
  }

  private static FileAccess access(String owner, String group, String mode) {
    Assumptions.assumeTrue(
        System.getProperty("user.name").equals("root"), "only root gives files away");
    return new FileAccess(owner, group, mode);
  }

  private static String stat(Path file) throws Exception {
    return Programs.run("stat", "-c", "%U %G %a", file.toString()).strip();
  }
}
