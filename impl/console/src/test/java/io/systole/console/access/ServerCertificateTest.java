package io.systole.console.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.admin.AdminException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerCertificateTest {
  @Test
  void aCertificateHasItsNamesAndIsReplacedOnlyOnRequest(@TempDir Path folder) throws Exception {
    ServerCertificate files = ServerCertificate.beside(folder.resolve("systole.xml"));
    List<String> names = List.of("n1", "127.0.0.1");
    assertTrue(
        assertThrows(AdminException.class, files::names)
            .getMessage()
            .endsWith("a file is missing"));
    assertThrows(AdminException.class, () -> files.make(List.of("a b"), false));
    assertNotEquals(files.make(names, false), files.make(names, true));
    assertEquals(names, files.names());
    assertTrue(files.context().get().getProtocol().startsWith("TLS"));
    for (Path missing : List.of(files.key(), files.certificate())) {
      Files.delete(missing);
      assertEquals(
          AdminException.Kind.EXISTS,
          assertThrows(AdminException.class, () -> files.make(names, false)).kind());
      files.make(names, true);
    }
  }
}
