package io.systole.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SbinFolderForAgentsTest {

  private static final Logger LOG = Logger.getAnonymousLogger();

  @TempDir Path folder;

  @Test
  void agentsFindOurCommandsAndThePresentProgramsOfTheSystem() throws IOException {
    Path ours = write("image/bin/crm_attribute");
    Path theirs = write("sbin/crm_attribute");
    Path removed = write("sbin/clvmd");
    SbinFolderForAgents commands = commands();
    commands.update(LOG);
    assertEquals(ours, Files.readSymbolicLink(commands.folder().resolve("crm_attribute")));

    Path installed = write("sbin/sm-notify");
    Files.delete(removed);
    Files.setLastModifiedTime(theirs.getParent(), FileTime.fromMillis(1000));
    commands.update(LOG);
    assertEquals(installed, Files.readSymbolicLink(commands.folder().resolve("sm-notify")));
    assertFalse(Files.exists(commands.folder().resolve("clvmd"), LinkOption.NOFOLLOW_LINKS));
  }

  @Test
  void anInstalledNodeUsesTheFolderOfTheSystem() throws IOException {
    Path system = Files.createDirectories(folder.resolve("sbin"));
    Files.createSymbolicLink(system.resolve("crm_attribute"), write("image/bin/crm_attribute"));
    commands().update(LOG);
    assertEquals(system, commands().folder());
    assertFalse(Files.exists(folder.resolve("links")));
  }

  private SbinFolderForAgents commands() {
    return new SbinFolderForAgents(
        folder.resolve("sbin"), folder.resolve("image"), folder.resolve("links"));
  }

  private Path write(String name) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, "");
  }
}
