package io.systole.kernel;

import java.util.regex.Pattern;

/**
 * The name of a resource's agent: {@code class:provider:type}, or {@code class:type} if the class
 * has no providers.
 *
 * @param standard the CIB's {@code class}; an unknown class only makes the operation fail
 * @param provider the provider of an OCF agent; otherwise empty
 * @param type the agent's own name
 */
public record AgentName(String standard, String provider, String type) {

  /** Matches names that cannot escape from an agent folder when used in a path. */
  private static final Pattern SAFE = Pattern.compile("[A-Za-z0-9_@][A-Za-z0-9_.@+-]{0,127}");

  public static AgentName ocf(String provider, String type) {
    return new AgentName("ocf", provider, type);
  }

  /** Whether provider and type name a file and cannot lead out of a folder. */
  public boolean isSafe() {
    return SAFE.matcher(type).matches() && (provider.isEmpty() || isSafe(provider));
  }

  /** Whether a name is a plain file name, and not a path. */
  public static boolean isSafe(String name) {
    return SAFE.matcher(name).matches();
  }

  /** Whether this is {@code ocf:pacemaker:remote}, the built-in agent for remote nodes. */
  public boolean isConnection() {
    return type.equals("remote") && provider.equals("pacemaker") && standard.equals("ocf");
  }

  public boolean isFenceDevice() {
    return standard.equals("stonith");
  }

  @Override
  public String toString() {
    return provider.isEmpty() ? standard + ":" + type : standard + ":" + provider + ":" + type;
  }
}
