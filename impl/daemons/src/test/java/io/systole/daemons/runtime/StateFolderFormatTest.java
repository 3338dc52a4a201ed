package io.systole.daemons.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.node.disk.LocalDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StateFolderFormatTest {
  @TempDir private Path folder;

  @Test
  void aFolderWithoutANumberGetsOne() throws IOException {
    assertEquals(Optional.empty(), StateFolderFormat.refusal(folder));
    StateFolderFormat.mark(new LocalDisk(), folder, Logger.getAnonymousLogger());
    assertEquals("1\n", Files.readString(folder.resolve("format")));
    assertEquals(Optional.empty(), StateFolderFormat.refusal(folder));
  }

  @Test
  void aNewerFormatIsRefusedByName() throws IOException {
    Files.writeString(folder.resolve("format"), "2\n");
    assertTrue(StateFolderFormat.refusal(folder).orElseThrow().contains("has format 2"));
  }
}
