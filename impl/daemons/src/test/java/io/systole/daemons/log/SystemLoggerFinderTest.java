package io.systole.daemons.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;

class SystemLoggerFinderTest {

  /** A class that is named twice counts once, and the search would go on through all jars. */
  @Test
  void theJdkFindsTwoClassesAtOnce() {
    assertEquals(
        List.of(SystemLoggerFinder.class, SystemLoggerFinder.Second.class),
        ServiceLoader.load(System.LoggerFinder.class).stream()
            .limit(2)
            .map(ServiceLoader.Provider::type)
            .toList());
  }
}
