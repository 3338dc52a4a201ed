package io.systole.agents;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.hash.Hashing;
import io.systole.kernel.AgentName;
import io.systole.kernel.Task;
import java.time.Duration;
import java.util.regex.Pattern;

/**
 * One operation of a resource, as its agent is to be asked for it.
 *
 * @param agent which agent
 * @param resource the resource's id, without the number of an anonymous clone's instance
 * @param action {@code start}, {@code monitor}, ...
 * @param parameters what the agent finds as {@code OCF_RESKEY_*}, the {@code CRM_meta_*} included
 * @param limits when it is ended, and how much of its output is kept
 * @param mark put into the environment as {@link #MARK} if not empty, so that its processes can be
 *     found when whoever started them is gone
 */
public record AgentCall(
    AgentName agent,
    String resource,
    String action,
    ImmutableSortedMap<String, String> parameters,
    Command.Limits limits,
    String mark) {

  /** The environment variable that identifies the call to which a process belongs. */
  public static final String MARK = "SYSTOLE_CALL";

  /** The parameter that marks the call of a preview. Commands then leave the cluster alone. */
  public static final String PREVIEW = "CRM_meta_preview";

  private static final Pattern PLAIN_NAME = Pattern.compile("[\\w.:-]{1,200}");

  /** The beginning of the name of a resource's file. It is safe for any id. */
  public static String fileName(String resource) {
    return PLAIN_NAME.matcher(resource).matches()
        ? resource
        : Hashing.sha256().hashUnencodedChars(resource).toString();
  }

  /** A call without a mark. */
  public static AgentCall of(
      AgentName agent,
      String resource,
      String action,
      ImmutableSortedMap<String, String> parameters,
      Duration timeout) {
    return new AgentCall(agent, resource, action, parameters, Command.Limits.of(timeout), "");
  }

  boolean isPreview() {
    return parameters.containsKey(PREVIEW);
  }

  /** The kind of the action. */
  public Task task() {
    return Task.of(action);
  }
}
