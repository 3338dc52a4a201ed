package io.systole.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cluster.MessageCompression;
import io.systole.ipc.Zstandard;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The image needs no folder for temporary files to load its native libraries. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class TemporaryFolderTest {

  @ParameterizedTest
  @ValueSource(strings = {"engine", "ipc"})
  void compressionWorksWithoutOne(String user, @TempDir Path folder) throws Exception {
    Path image = RealCluster.image();
    Path tests =
        Path.of(Compress.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Djava.io.tmpdir=" + folder.resolve("absent"),
                "-Dsystole.home=" + image,
                "-cp",
                image + "/lib/*:" + tests,
                Compress.class.getName(),
                user)
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertEquals(0, process.waitFor(), output);
  }

  /** The program of the test. */
  public static final class Compress {
    private Compress() {}

    public static void main(String[] args) {
      byte[] plain = new byte[MessageCompression.LEAST_BYTES];
      byte[] _ =
          args[0].equals("ipc") ? Zstandard.shared().pack(plain) : MessageCompression.pack(plain);
    }
  }
}
