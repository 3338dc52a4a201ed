package io.systole.agents;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.hash.Hashing;
import io.systole.kernel.AgentName;
import io.systole.kernel.Task;
import java.time.Duration;
import java.util.regex.Pattern;

/**
 * The input for one call of a resource agent.
 *
 * @param resource the resource's id, without the number of an anonymous clone's instance
 * @param action {@code start}, {@code monitor}, ...
 * @param parameters the agent's variables {@code OCF_RESKEY_*}, including {@code CRM_meta_*}
 * @param limits the timeout, and the amount of output that is kept
 * @param mark the value of the variable {@link #MARK}, or empty for none. The variable identifies
 *     the agent's processes even after their parent has ended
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

  /**
   * Marks a call that only validates a planned change. Commands that the agent runs during such a
   * call leave the cluster unchanged.
   */
  public static final String PREVIEW = "CRM_meta_preview";

  private static final Pattern PLAIN_NAME = Pattern.compile("[\\w.:-]{1,200}");

  /** The base name of a resource's files: its id, or a hash if the id is no safe file name. */
  public static String fileName(String resource) {
    return PLAIN_NAME.matcher(resource).matches()
        ? resource
        : Hashing.sha256().hashUnencodedChars(resource).toString();
  }

  /** Creates a call without a mark, the variable by which its processes could be found later. */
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

  public Task task() {
    return Task.of(action);
  }
}
