package io.systole.node.secrets;

import com.google.common.collect.ImmutableSortedMap;
import java.util.Map;

/** Supplies the values of the parameters that are kept out of the CIB. */
public interface SecretSource {

  /** Returns a secret's value. Fails if the value is missing or damaged. */
  String checked(String resource, String parameter) throws Secrets.SecretException;

  /** Returns the parameters with each {@link Secrets#ELSEWHERE} replaced by the secret value. */
  default ImmutableSortedMap<String, String> reveal(
      String resource, ImmutableSortedMap<String, String> parameters)
      throws Secrets.SecretException {
    if (!parameters.containsValue(Secrets.ELSEWHERE)) {
      return parameters;
    }
    ImmutableSortedMap.Builder<String, String> revealed = ImmutableSortedMap.naturalOrder();
    for (Map.Entry<String, String> parameter : parameters.entrySet()) {
      String value =
          parameter.getValue().equals(Secrets.ELSEWHERE)
              ? checked(resource, parameter.getKey())
              : parameter.getValue();
      revealed.put(parameter.getKey(), value);
    }
    return revealed.buildOrThrow();
  }
}
