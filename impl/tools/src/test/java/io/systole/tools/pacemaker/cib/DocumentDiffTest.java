package io.systole.tools.pacemaker.cib;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.admin.documents.DocumentDiff;
import io.systole.admin.documents.DocumentPatch;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlLimits;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class DocumentDiffTest {
  @Test
  void aPatchMakesTheSecondDocumentOfTheFirst() throws Exception {
    for (int seed = 0; seed < 500; seed++) {
      Random random = new Random(seed);
      Element before = document(random);
      Element after = document(random);
      assertEquals(
          after,
          DocumentPatch.apply(before, DocumentDiff.between(before, after, true)),
          "seed " + seed);
    }
  }

  private static Element document(Random random) throws Exception {
    return Xml.parseCommented(
        new ByteArrayInputStream(
            ("<cib>" + children(random, 2) + "</cib>").getBytes(StandardCharsets.UTF_8)),
        XmlLimits.FILE);
  }

  private static String children(Random random, int depth) {
    List<String> parts = new ArrayList<>();
    for (int id = 0; id < 5 && depth > 0; id++) {
      parts.add(
          switch (random.nextInt(6)) {
            case 0 -> "";
            case 1 -> "<!-- note " + random.nextInt(2) + " -->";
            default ->
                "<set id='s%d' a%d='%d'>%s</set>"
                    .formatted(
                        id, random.nextInt(2), random.nextInt(2), children(random, depth - 1));
          });
    }
    Collections.shuffle(parts, random);
    return String.join("", parts);
  }
}
