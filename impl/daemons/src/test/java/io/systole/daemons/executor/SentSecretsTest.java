package io.systole.daemons.executor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.systole.protocol.executor.ExecutorState;
import io.systole.xml.Element;
import io.systole.xml.XmlException;
import org.junit.jupiter.api.Test;

class SentSecretsTest {

  @Test
  void aFullTableTakesANewValueButNoNewSecret() throws Exception {
    SentSecrets secrets = new SentSecrets();
    for (int number = 0; number < ExecutorState.MAX_RESOURCES; number++) {
      secrets.received(secret("db" + number, "old"));
    }
    secrets.received(secret("db0", "new"));
    assertEquals("new", secrets.checked("db0", "password"));
    assertThrows(XmlException.class, () -> secrets.received(secret("web", "new")));
  }

  private static Element secret(String resource, String value) {
    return Element.of(RelayMessages.SECRET, "rsc", resource, "name", "password")
        .with("value", value);
  }
}
