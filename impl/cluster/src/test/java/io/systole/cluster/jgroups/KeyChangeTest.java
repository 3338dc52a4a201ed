package io.systole.cluster.jgroups;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.systole.cluster.EngineException;
import io.systole.posix.PrivateFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The steps of the manual for a new cluster key, on one node after the other. */
final class KeyChangeTest {

  private static final String OLD = "o".repeat(ClusterKey.MIN_BYTES);
  private static final String NEW = "n".repeat(ClusterKey.MIN_BYTES);
  private static final byte[] MESSAGE = {1, 2, 3};

  private final List<MessageCipher> nodes = new ArrayList<>();

  @TempDir private Path folder;

  @Test
  void theNodesReadEachOtherAfterEachStep() throws Exception {
    for (int node = 0; node < 2; node++) {
      PrivateFiles.write(key(node, ""), OLD);
      nodes.add(new MessageCipher(ClusterKey.read(key(node, "")), "c"));
    }
    MessageCipher leftBehind = nodes.getFirst();
    for (int node = 0; node < 2; node++) {
      PrivateFiles.write(key(node, ".next"), NEW);
      PrivateFiles.write(key(node, ".previous"), OLD);
      reread(node);
    }
    for (int node = 0; node < 2; node++) {
      Files.move(key(node, ".next"), key(node, ""), StandardCopyOption.REPLACE_EXISTING);
      reread(node);
    }
    pass(leftBehind, nodes.getLast());
    for (int node = 0; node < 2; node++) {
      Files.delete(key(node, ".previous"));
      reread(node);
    }
    assertThrows(GeneralSecurityException.class, () -> pass(leftBehind, nodes.getLast()));
    assertEquals(Optional.empty(), nodes.getLast().renewed());
  }

  @Test
  void aKeyThatIsHalfWrittenIsRefused() throws Exception {
    PrivateFiles.write(key(0, ""), OLD);
    MessageCipher node = new MessageCipher(ClusterKey.read(key(0, "")), "c");
    PrivateFiles.replace(key(0, ""), "n");
    assertThrows(EngineException.class, node::renewed);
  }

  private Path key(int node, String suffix) {
    return folder.resolve(node + ".key" + suffix);
  }

  private void reread(int node) throws Exception {
    nodes.set(node, nodes.get(node).renewed().orElseThrow());
    pass(nodes.getFirst(), nodes.getLast());
    pass(nodes.getLast(), nodes.getFirst());
  }

  private static void pass(MessageCipher from, MessageCipher to) throws GeneralSecurityException {
    long count = from.nextCount();
    byte[] sealed = from.seal(MESSAGE, MESSAGE.length, count);
    EncryptionHeader header = new EncryptionHeader(from.salt(), count, false, null);
    assertArrayEquals(MESSAGE, to.open(header, sealed, 0, sealed.length));
  }
}
