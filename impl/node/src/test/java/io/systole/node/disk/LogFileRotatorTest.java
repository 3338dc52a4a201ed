package io.systole.node.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LogFileRotatorTest {
  @Test
  void aWriterKeepsItsFileAndOldCopiesGo(@TempDir Path folder) throws IOException {
    Path log = Files.createFile(folder.resolve("core.log"));
    try (OutputStream out = Files.newOutputStream(log, StandardOpenOption.APPEND)) {
      for (int round = 1; round <= LogFileRotator.COPIES + 2; round++) {
        out.write(new byte[(int) LogFileRotator.MAX_BYTES + round]);
        LogFileRotator.rotate(folder);
      }
      out.write('x');
    }
    LogFileRotator.rotate(folder);
    assertEquals("x", Files.readString(log));
    assertEquals(
        List.of(3L, 4L, 5L, 6L, 1L),
        LogFileRotator.files(folder).stream()
            .map(file -> file.toFile().length() % LogFileRotator.MAX_BYTES)
            .toList());
  }
}
