package io.systole.posix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Tests when jnr-posix is loaded, and the error if it cannot be. */
final class JnrPosixTest {

  @Test
  @DisplayName("what a process start may use does not load jnr-posix")
  void notLoaded() throws Exception {
    String loaded = Programs.run(Programs.java(AtStart.class, "-Xlog:class+load"));
    assertTrue(loaded.contains("io.systole.posix.ProcessIdentity"), loaded);
    assertFalse(loaded.contains(" jnr."), loaded);
    assertFalse(loaded.contains(" com.kenai."), loaded);
  }

  @Test
  @DisplayName("a missing native library is reported at each call, with what to do")
  void missing() throws Exception {
    String withoutNative =
        Joiner.on(':')
            .join(
                Splitter.on(':')
                    .splitToStream(System.getProperty("java.class.path"))
                    .filter(jar -> !jar.endsWith("-native.jar"))
                    .iterator());
    String said = Programs.run(Programs.javaWith(withoutNative, Missing.class));
    assertEquals(
        2, said.lines().filter(line -> line.contains("install Systole again")).count(), said);
  }

  /** Does what every process may do when it starts. */
  static final class AtStart {

    private AtStart() {}

    public static void main(String[] args) throws Exception {
      var _ = ProcessIdentity.of(ProcessHandle.current().pid()).orElseThrow();

      var _ = Signal.TERM;
      var _ = ProcessResourceLimits.Resource.CORE;
      var _ = new Accounts.User("root", 0, 0);
      // It is not part of a start, but has to work without the library.
      boolean _ = Signals.killGroup(Integer.MAX_VALUE);
    }
  }

  /** Calls twice what needs the native library. */
  static final class Missing {

    private Missing() {}

    @SuppressWarnings("SystemOut") // its output is what the test reads
    public static void main(String[] args) throws Exception {
      for (int i = 0; i < 2; i++) {
        try {
          System.out.println(ProcessResourceLimits.of(ProcessResourceLimits.Resource.CORE));
        } catch (PosixException e) {
          System.out.println(e.getMessage());
        }
      }
    }
  }
}
