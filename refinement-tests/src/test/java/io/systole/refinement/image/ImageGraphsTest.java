package io.systole.refinement.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The stage {@code image-graphs} notices a class that does not come from the image. */
class ImageGraphsTest {
  @Test
  void aClassFromAnotherPlaceIsNamed(@TempDir Path lib) throws Exception {
    String name = ImageGraphs.class.getName();
    Path jar = lib.resolve("systole-example.jar");
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new ZipEntry(name.replace('.', '/') + ".class"));
    }

    Map<String, Path> classes = ImageGraphs.classesIn(lib);
    List<String> strangers = ImageGraphs.loadedElsewhere(classes);

    assertEquals(Map.of(name, jar), classes);
    assertEquals(1, strangers.size());
    assertTrue(strangers.getFirst().startsWith(name + " came from "), strangers::toString);
  }
}
