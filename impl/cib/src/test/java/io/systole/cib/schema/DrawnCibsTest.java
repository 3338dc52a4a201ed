package io.systole.cib.schema;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableMap;
import io.systole.cib.Finding;
import io.systole.cib.history.ParameterDigest;
import io.systole.testing.cibs.Generators;
import io.systole.testing.cibs.Histories;
import io.systole.xml.Element;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The CIBs that the laws draw are CIBs that a cluster could have. */
final class DrawnCibsTest {

  @Test
  void everyDrawnCibIsValidByItsSchema() {
    for (long seed = 0; seed < 100; seed++) {
      Element cib = Generators.ALL_TRAITS.draw(seed);
      assertEquals(
          List.of(),
          CibSchemas.shared().judge(cib).stream().filter(Finding::isError).toList(),
          "seed " + seed);
    }
  }

  @Test
  void theDigestsAreThoseOfTheProduct() {
    assertEquals(
        ParameterDigest.of(ImmutableMap.of("password", "x", "port", "1")),
        Histories.digest("port=1", "password=x"));
  }
}
