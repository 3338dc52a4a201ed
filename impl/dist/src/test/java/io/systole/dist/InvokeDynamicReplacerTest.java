package io.systole.dist;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Rewritten classes give what the JVM's own linking gives. */
class InvokeDynamicReplacerTest {
  /** A field of each kind. */
  public record Sample(
      boolean z, byte b, char c, short s, int i, long l, float f, double d, String text) {
    public static String kind(@Nullable Object value) {
      return switch (value) {
        case null -> "null";
        case String text when text.isEmpty() -> "empty";
        case Integer _, Long _ -> "number";
        case CharSequence _ -> "text";
        default -> "other";
      };
    }
  }

  private static final Object[] ONE = {
    true, (byte) -1, 'x', (short) -2, 3, 1L << 40, Float.NaN, 0.0, "a"
  };
  private static final Object[] OTHER = {
    false, (byte) 1, 'y', (short) 2, 4, 1L << 41, 1f, -0.0, null
  };

  @Test
  void eachFieldCountsAsInTheJdk() throws Exception {
    Class<?> rewritten = new Loader().define(bytes());
    for (int i = 0; i < ONE.length; i++) {
      Object[] values = ONE.clone();
      values[i] = OTHER[i];
      Object ours = make(rewritten, values);
      assertEquals(make(Sample.class, values).toString(), ours.toString());
      assertEquals(make(Sample.class, values).hashCode(), ours.hashCode());
      assertEquals(ours, make(rewritten, values));
      assertNotEquals(ours, make(rewritten, ONE));
      assertNotEquals(ours, make(Sample.class, values));
    }
  }

  @Test
  void aSwitchGoesOnAfterAFailedGuard() throws Exception {
    Class<?> rewritten = new Loader().define(bytes());
    for (Object value : Arrays.asList(null, "", "a", 1, 2L, 3.0)) {
      assertEquals(
          Sample.kind(value), rewritten.getMethod("kind", Object.class).invoke(null, value));
    }
  }

  @Test
  void nothingIsLeftToLink() throws IOException {
    assertTrue(
        ClassFile.of().parse(bytes()).methods().stream()
            .flatMap(method -> method.code().orElseThrow().elementStream())
            .noneMatch(InvokeDynamicInstruction.class::isInstance));
  }

  private static Object make(Class<?> type, Object[] values) throws ReflectiveOperationException {
    return type.getConstructors()[0].newInstance(values);
  }

  private static byte[] bytes() throws IOException {
    try (InputStream in =
        Sample.class.getResourceAsStream("InvokeDynamicReplacerTest$Sample.class")) {
      return InvokeDynamicReplacer.rewrite(in.readAllBytes());
    }
  }

  private static final class Loader extends ClassLoader {
    Class<?> define(byte[] bytes) {
      return defineClass(Sample.class.getName(), bytes, 0, bytes.length);
    }
  }
}
