package io.systole.coordination;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import io.systole.coordination.store.Commands;
import io.systole.coordination.store.Store;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SnapshotFileTest {
  private static final Store SMALL =
      new Commands().run(Commands.grant(1, 5), Commands.put("/a/1", 9, 1)).store();

  private static byte[] saved(Store store) {
    return ByteString.copyFrom(ImmutableList.copyOf(SnapshotFile.pieces(store))).toByteArray();
  }

  private static String refusal(byte[] file) {
    return String.valueOf(
        assertThrows(
                SnapshotFile.Unusable.class,
                () -> SnapshotFile.read(new ByteArrayInputStream(file)))
            .getMessage());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 30})
  void itHasTheKeysAndLeasesAndTheChecksumThatEtcdctlExpects(int keys) throws IOException {
    Commands log = new Commands().run(Commands.grant(1, 5));
    for (int i = 0; i < keys; i++) {
      log.run(Commands.put("/a/" + i, 100_000, i % 2));
    }
    byte[] file = saved(log.store());
    assertEquals(32, file.length % 512);
    assertArrayEquals(
        Hashing.sha256().hashBytes(file, 0, file.length - 32).asBytes(),
        Arrays.copyOfRange(file, file.length - 32, file.length));
    assertEquals(log.store().withoutHistory(), SnapshotFile.read(new ByteArrayInputStream(file)));
    assertEquals(keys, SnapshotFile.scan(new ByteArrayInputStream(file), _ -> {}).keys());
  }

  @Test
  void aCutFileIsNamedSo() {
    byte[] file = saved(SMALL);
    for (int size = 0; size < file.length; size++) {
      assertEquals(
          "is cut off after " + size + " bytes; copy or save it again",
          refusal(Arrays.copyOf(file, size)));
    }
  }

  @Test
  void everyChangedByteIsNoticed() {
    byte[] file = saved(SMALL);
    for (int at = "systole snapshot 1\n".length(); at < file.length; at++) {
      byte[] changed = file.clone();
      changed[at] ^= 1;
      assertTrue(refusal(changed).startsWith("is damaged"), "byte " + at);
    }
    assertTrue(refusal(Arrays.copyOf(file, file.length + 1)).startsWith("is damaged"));
  }

  @Test
  void otherFilesAreNamed() {
    byte[] etcd =
        ByteString.fromHex("00000000000000000400000000000000edda0ced02000000").toByteArray();
    assertTrue(refusal(etcd).startsWith("is a snapshot of etcd itself"));
    assertTrue(
        refusal(Commands.bytes("systole snapshot 2\n").toByteArray()).contains("another format"));
    assertEquals("is not a snapshot of Systole's store", refusal(new byte[600]));
  }
}
