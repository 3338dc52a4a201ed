package io.systole.posix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The system's own commands print its databases, which is what we are compared with. */
final class AccountsTest {

  @Test
  @DisplayName("every group has the number and the members that the system names")
  void groups() throws Exception {
    for (List<String> fields : entries("group")) {
      Accounts.Group group = Accounts.group(fields.get(0)).orElseThrow();
      assertEquals(
          new Accounts.Group(
              fields.get(0),
              Long.parseLong(fields.get(2)),
              ImmutableSortedSet.copyOf(
                  Splitter.on(',').omitEmptyStrings().splitToList(fields.get(3)))),
          group);
    }
  }

  @Test
  @DisplayName("every user has the number, the login group and the groups that the system names")
  void users() throws Exception {
    for (List<String> fields : entries("passwd")) {
      String name = fields.get(0);
      assertEquals(
          Optional.of(
              new Accounts.User(
                  name, Long.parseLong(fields.get(2)), Long.parseLong(fields.get(3)))),
          Accounts.user(name));
      String groups = Programs.run("id", "-Gn", name).strip();
      assertEquals(
          new TreeSet<>(Splitter.on(' ').splitToList(groups)), Accounts.groupsOf(name), name);
    }
  }

  @Test
  @DisplayName("nobody is found who is not there")
  void nobody() throws Exception {
    assertEquals(Optional.empty(), Accounts.group("no-such-group-here"));
    assertEquals(Optional.empty(), Accounts.user("no-such-user-here"));
    assertEquals(ImmutableSortedSet.of(), Accounts.groupsOf("no-such-user-here"));
  }

  @Test
  @DisplayName("a new member of a hundred groups is recognized by a process that already runs")
  @Tag("lab")
  void newMember(@TempDir Path folder) throws Exception {
    Path groups = Files.copy(Path.of("/etc/group"), folder.resolve("group"));
    // Only this process and its children see the copy in the place of the system's file.
    ImmutableList<String> isolated = ImmutableList.of("unshare", "--mount", "--", "sh", "-c");
    Assumptions.assumeTrue(
        Programs.succeeds(
            ImmutableList.<String>builder()
                .addAll(isolated)
                .add("mount --bind " + groups + " /etc/group")
                .build()),
        "mounts of one's own need root");
    String said =
        Programs.run(
            ImmutableList.<String>builder()
                .addAll(isolated)
                .add("mount --bind " + groups + " /etc/group && exec \"$@\"")
                .add("sh")
                .addAll(Programs.java(NewMember.class))
                .build());
    assertEquals("before 0, after 100", said.strip());
  }

  /** Looks up memberships, changes the file of groups, and looks them up again. */
  static final class NewMember {

    private static final int GROUPS = 100;

    private NewMember() {}

    @SuppressWarnings("SystemOut") // its output is what the test reads
    public static void main(String[] args) throws Exception {
      long before = memberships();
      StringBuilder more = new StringBuilder();
      for (int i = 0; i < GROUPS; i++) {
        more.append("new-group-").append(i).append(":x:").append(70_000 + i).append(":daemon\n");
      }
      Files.writeString(Path.of("/etc/group"), more, StandardOpenOption.APPEND);
      System.out.println("before " + before + ", after " + memberships());
    }

    private static long memberships() throws PosixException {
      return Accounts.groupsOf("daemon").stream()
          .filter(name -> name.startsWith("new-group-"))
          .count();
    }
  }

  private static List<List<String>> entries(String database) throws Exception {
    String said = Programs.run("getent", database);
    List<List<String>> entries =
        said.lines().map(line -> Splitter.on(':').splitToList(line)).toList();
    assertTrue(entries.size() > 1, said);
    return entries;
  }
}
