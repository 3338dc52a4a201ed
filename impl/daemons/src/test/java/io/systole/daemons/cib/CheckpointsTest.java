package io.systole.daemons.cib;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.systole.cib.Cib;
import io.systole.cib.CibVersion;
import io.systole.node.disk.CibCheckpointFiles;
import io.systole.posix.PrivateFiles;
import io.systole.xml.Xml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckpointsTest {
  @TempDir private Path folder;

  @Test
  void eachVersionIsKeptOnceAndTheOldestGo() throws Exception {
    CibCheckpointFiles checkpoints = new CibCheckpointFiles(folder, folder.resolve("record"));
    for (int epoch = 1; epoch <= CibCheckpointFiles.KEPT + 2; epoch++) {
      checkpoints.write(Cib.empty().withVersion(new CibVersion(0, epoch, 0)));
      checkpoints.write(Cib.empty().withVersion(new CibVersion(0, epoch, 0)));
    }
    assertEquals("102", epoch("cib.xml"));
    assertEquals("2", epoch("cib-2.raw"));
    assertFalse(Files.exists(folder.resolve("cib-1.raw")));
    assertEquals(Optional.empty(), PrivateFiles.exposure(folder.resolve("cib.xml")));
  }

  @Test
  void pacemakersOwnCibIsLeftAlone() throws IOException {
    Path own = Files.writeString(folder.resolve("cib.xml"), "own");
    Files.createFile(folder.resolve("cib.xml.sig"));
    new CibCheckpointFiles(folder, folder.resolve("record")).write(Cib.empty());
    assertEquals("own", Files.readString(own));
  }

  @Test
  void nothingIsWrittenThroughALink() throws IOException {
    Path other = Files.writeString(folder.resolve("other"), "other");
    Files.createSymbolicLink(folder.resolve("cib.xml"), other);
    Files.createSymbolicLink(folder.resolve(".cib.new"), other);
    new CibCheckpointFiles(folder, folder.resolve("record")).write(Cib.empty());
    assertEquals("other", Files.readString(other));
  }

  private String epoch(String file) throws Exception {
    return Xml.parse(Files.readString(folder.resolve(file))).attribute("epoch", "");
  }
}
