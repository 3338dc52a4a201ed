package io.systole.daemons.executor;

import io.systole.node.secrets.SecretSource;
import io.systole.node.secrets.Secrets;
import io.systole.protocol.executor.ExecutorState;
import io.systole.xml.Element;
import io.systole.xml.XmlException;
import java.util.HashMap;
import java.util.Map;

/** On a remote node: the secrets that its host has sent. They are in memory only. */
final class SentSecrets implements SecretSource {
  private final Map<Key, Element> secrets = new HashMap<>();

  private record Key(String resource, String parameter) {}

  /** Builds a {@code <secret>} with the secret's value, or with why the host can't read it. */
  static Element message(SecretSource source, String resource, String parameter) {
    Element secret = Element.of(RelayMessages.SECRET, "rsc", resource, "name", parameter);
    try {
      return secret.with("value", source.checked(resource, parameter));
    } catch (Secrets.SecretException e) {
      return secret.with("problem", String.valueOf(e.getMessage()));
    }
  }

  void received(Element secret) throws XmlException {
    Key key = new Key(secret.attribute("rsc", ""), secret.attribute("name", ""));
    if (secrets.size() >= ExecutorState.MAX_RESOURCES && !secrets.containsKey(key)) {
      throw RelayMessages.wrong(secret, "is one too many");
    }
    secrets.put(key, secret);
  }

  void clear() {
    secrets.clear();
  }

  @Override
  public String checked(String resource, String parameter) throws Secrets.SecretException {
    Element secret = secrets.get(new Key(resource, parameter));
    if (secret == null) {
      throw new Secrets.SecretException(
          "parameter " + parameter + " of " + resource + " is a secret that was not sent");
    }
    return secret
        .attribute("value")
        .orElseThrow(() -> new Secrets.SecretException(secret.attribute("problem", "")));
  }
}
