package io.systole.node.secrets;

import com.google.common.collect.ImmutableSortedMap;
import java.util.Map;

/** Has the values of the parameters that are kept out of the CIB. */
public interface SecretSource {

  /** The value, if it is the one that was set. */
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
