package io.systole.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class InheritedVariablesTest {
  @ParameterizedTest
  @CsvSource({
    "TZ, '', true",
    "CIB_user, '', true",
    "SYSTOLE_RUN, '', true",
    "SYSTOLE_LOCK_MEMORY, '', false",
    "https_proxy, '', false",
    "https_proxy, 'SITE https_proxy ', true",
    "proxy, 'SITE https_proxy ', false"
  })
  void agentsInheritOnlyKnownVariablesAndThoseOfTheUnit(String name, String ofUnit, boolean given) {
    assertEquals(
        given ? Map.of(name, "a") : Map.of(),
        InheritedVariables.of(Map.of(name, "a", "SYSTOLE_AGENT_VARIABLES", ofUnit)));
  }
}
