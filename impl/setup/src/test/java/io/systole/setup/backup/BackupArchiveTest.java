package io.systole.setup.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.protobuf.ByteString;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.secrets.SecretCopies;
import io.systole.coordination.SnapshotFile;
import io.systole.coordination.store.Store;
import io.systole.coordination.wire.EtcdWire.KeyValue;
import io.systole.coordination.wire.StoreWire.StoreImage;
import io.systole.setup.nodes.FolderMachine;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
final class BackupArchiveTest {

  private static final String CIB =
      """
      <cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="4" num_updates="0"><configuration>
        <crm_config/><nodes/><resources><primitive id="db" class="ocf" provider="p" type="t">
          <instance_attributes id="a"><nvpair id="b" name="password" value="lrm://"/>
          </instance_attributes></primitive></resources><constraints/>
      </configuration></cib>
      """;

  @TempDir private Path folder;
  private Path file;
  private Backup backup;

  static Backup sample(Path folder) throws Exception {
    Element cib = Xml.parse(CIB);
    return new Backup(
        new Backup.Origin("shop", Instant.parse("2026-01-02T03:04:05Z"), "1.0"),
        cib,
        ImmutableList.of(new SecretCopies.Secret("db", "password", "s\u00e9same\n")),
        ImmutableList.of(FolderMachine.first(folder).files()),
        Optional.empty());
  }

  @BeforeEach
  void prepare() throws Exception {
    file = folder.resolve("shop.tar.gz");
    backup = sample(folder);
  }

  @Test
  void aBackupIsPrivateAndIsReadAsItWasWritten() throws Exception {
    BackupArchive.write(backup, file, false);
    assertEquals(PosixFilePermissions.fromString("rw-------"), Files.getPosixFilePermissions(file));
    assertEquals(backup, BackupArchive.read(file));
    assertEquals(8, backup.nodes().getFirst().files().size());
    assertFalse(backup.toString().contains("same"));
  }

  @Test
  void aFileIsReplacedOnlyOnRequestAndLosesItsMode() throws Exception {
    Files.writeString(file, "old");
    assertEquals(
        Kind.EXISTS,
        assertThrows(AdminException.class, () -> BackupArchive.write(backup, file, false)).kind());
    BackupArchive.write(backup, file, true);
    assertEquals(PosixFilePermissions.fromString("rw-------"), Files.getPosixFilePermissions(file));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "format=\"1\" | format=\"3\" | has format 3",
        "path=\"/etc/corosync/authkey | path=\"/etc/corosync/../shadow | no plain absolute path",
        "path=\"/etc/corosync/authkey | path=\"etc/corosync/authkey | no plain absolute path",
        "path=\"/etc/corosync/authkey | path=\"/etc/corosync/a&#10;b | no plain absolute path",
        "path=\"/etc/corosync/authkey | path=\"/etc/cron.d/job | no file of the node a",
        "mode=\"400\" | mode=\"4755\" | wrong mode",
        "owner=\" | owner=\"-R  | wrong mode",
        "resource=\"db\" | resource=\"..\" | can't be the name",
        "resource=\"db\" | resource=\"other\" | lacks the secret password of db",
        "name=\"a\" | name=\"b\" | is another node's",
        "cluster=\"shop\" | cluster=\"other\" | is another node's",
        "sha256=\" | sha256=\"0 | does not have the digest",
        "entry=\"cib.xml | entry=\"gone.xml | lacks 'gone.xml'",
        "<secret | <unknown | does not list secrets/db/password",
        "time=\" | time=\"x | has no time"
      })
  void aWrongManifestIsRefused(String old, String replacement, String reason) throws Exception {
    SequencedMap<String, byte[]> entries = BackupArchive.entries(backup);
    String manifest =
        new String(Objects.requireNonNull(entries.get(BackupArchive.MANIFEST)), UTF_8);
    entries.put(BackupArchive.MANIFEST, manifest.replace(old, replacement).getBytes(UTF_8));
    TarFile.write(file, entries, Optional.empty(), Instant.EPOCH);
    assertRefused(reason);
  }

  @Test
  void aFileThatWasCutOffOrChangedIsRefused() throws Exception {
    BackupArchive.write(backup, file, false);
    byte[] whole = Files.readAllBytes(file);
    for (int length : new int[] {0, 5, whole.length / 2, whole.length - 1}) {
      Files.write(file, Arrays.copyOf(whole, length));
      assertRefused("damaged");
    }
    whole[whole.length - 6]++;
    Files.write(file, whole);
    assertRefused("damaged");
  }

  /** A snapshot with so many keys of 1 MiB. */
  private static VerifiedStoreSnapshot snapshot(int keys) throws AdminException {
    StoreImage.Builder image = StoreImage.newBuilder().setRevision(2);
    for (int i = 0; i < keys; i++) {
      image.addKeys(
          KeyValue.newBuilder()
              .setKey(ByteString.copyFromUtf8("key" + i))
              .setValue(ByteString.copyFrom(new byte[1 << 20])));
    }
    ByteString bytes =
        ByteString.copyFrom(ImmutableList.copyOf(SnapshotFile.pieces(Store.of(image.build()))));
    return VerifiedStoreSnapshot.of("snapshot", bytes::newInput);
  }

  @Test
  void theStoreMayBeLargerThanAllElse() throws Exception {
    VerifiedStoreSnapshot store = snapshot(65);
    BackupArchive.write(backup.with(Optional.of(store)), file, false);
    VerifiedStoreSnapshot read = BackupArchive.storeIn(file);
    assertEquals(store.summary(), read.summary());
    assertEquals(store.summary(), VerifiedStoreSnapshot.of("again", read.source()).summary());
  }

  @Test
  void onlyTheStoreOfTheManifestIsTaken() throws Exception {
    SequencedMap<String, byte[]> listing =
        BackupArchive.entries(backup.with(Optional.of(snapshot(0))));
    for (Optional<VerifiedStoreSnapshot> other :
        List.of(Optional.of(snapshot(1)), Optional.<VerifiedStoreSnapshot>empty())) {
      TarFile.write(file, listing, other, Instant.EPOCH);
      assertRefused("is missing, or is not that of the manifest");
    }
  }

  @Test
  void aLinkIsRefused() throws Exception {
    TarArchiveEntry link = new TarArchiveEntry("cib.xml", TarConstants.LF_SYMLINK);
    link.setLinkName("elsewhere");
    try (TarArchiveOutputStream tar =
        new TarArchiveOutputStream(new GZIPOutputStream(Files.newOutputStream(file)))) {
      tar.putArchiveEntry(link);
      tar.closeArchiveEntry();
    }
    assertRefused("no plain file");
  }

  @Test
  void tooMuchContentIsRefused() throws Exception {
    SequencedMap<String, byte[]> entries = BackupArchive.entries(backup);
    entries.put("zeros", new byte[TarFile.MAX_BYTES]);
    TarFile.write(file, entries, Optional.empty(), Instant.EPOCH);
    assertRefused("more than 64 MiB");
  }

  private void assertRefused(String reason) {
    AdminException refusal = assertThrows(AdminException.class, () -> BackupArchive.read(file));
    assertEquals(Kind.DATA, refusal.kind());
    assertTrue(refusal.getMessage().contains(reason), refusal.getMessage());
  }
}
