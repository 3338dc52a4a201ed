package io.systole.daemons.remote;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import io.systole.node.access.RemoteAccounts;
import io.systole.posix.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class RemoteAccountsTest {

  @TempDir private Path folder;

  @Test
  void whoIsInTheFileIsAdmittedByThePassword() throws Exception {
    RemoteAccounts accounts = accounts("# admins\n" + RemoteAccounts.line("ann", "s3cret") + "\n");
    assertTrue(accounts.admits("ann", "s3cret"));
    assertFalse(accounts.admits("ann", "s3cre"));
    assertFalse(accounts.admits("an", "s3cret"));
    assertFalse(accounts.admits("", ""));
    assertFalse(accounts.admits("nobody", "nobody"));
    assertFalse(accounts.admits("# admins", ""));
  }

  @Test
  void aPasswordThatWasAdmittedEndsWithItsLine() throws Exception {
    RemoteAccounts accounts = accounts(RemoteAccounts.line("ann", "first") + "\n");
    assertTrue(accounts.admits("ann", "first"));
    assertTrue(accounts.admits("ann", "first"));
    assertFalse(accounts.admits("bob", "first"));
    PrivateFiles.write(folder.resolve("accounts"), RemoteAccounts.line("ann", "second") + "\n");
    assertFalse(accounts.admits("ann", "first"));
  }

  @Test
  void aDamagedLineIsToldAndAdmitsNobody() throws Exception {
    assertThrows(IOException.class, () -> accounts("ann:x:y:z").admits("ann", ""));
    assertThrows(IOException.class, () -> accounts("ann:1:?:?").admits("ann", ""));
    assertThrows(IOException.class, () -> accounts("ann:999999999:AA==:AA==").admits("ann", ""));
  }

  @Test
  void anAccountOfAnEarlierVersionWorksAndANewOneHasMoreRounds() throws Exception {
    // 100,000 rounds, the salt "salt" and the password "old".
    RemoteAccounts accounts =
        accounts("ann:100000:c2FsdA==:IH1QIv0zRJoTnJ3Z3Od65FMqrfKJzYu1jgDfMgAGklk=\n");
    assertTrue(accounts.admits("ann", "old"));
    assertFalse(accounts.admits("ann", "new"));
    assertTrue(RemoteAccounts.line("bob", "new").startsWith("bob:600000:"));
  }

  @Test
  void aFileThatEveryoneCanUseAdmitsNobody() throws Exception {
    RemoteAccounts accounts = accounts(RemoteAccounts.line("ann", "s3cret") + "\n");
    for (String mode : ImmutableList.of("rw-r--r--", "rw-----w-")) {
      Path file = folder.resolve("accounts");
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
      IOException refused =
          assertThrows(IOException.class, () -> accounts.admits("ann", "s3cret"), mode);
      String reason = String.valueOf(refused.getMessage());
      assertTrue(reason.contains(mode) && reason.contains("chmod o-rwx " + file), reason);
    }
  }

  private RemoteAccounts accounts(String text) throws IOException {
    Path file = folder.resolve("accounts");
    PrivateFiles.write(file, text);
    return new RemoteAccounts(file);
  }
}
