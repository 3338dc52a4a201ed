package io.systole.agents;

import com.google.common.collect.ImmutableSortedMap;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Builds the environment of an OCF agent.
 *
 * <p>Source: OCF Resource Agent API 1.1, and the variables that the agents of the resource-agents
 * project read.
 */
final class OcfEnvironment {

  /** The version of Pacemaker's features that agents are given as {@code crm_feature_set}. */
  private static final String FEATURE_SET = "3.20.5";

  private static final String LEVEL = "OCF_CHECK_LEVEL";

  private OcfEnvironment() {}

  static Optional<String> notPassable(Map<String, String> parameters) {
    for (Map.Entry<String, String> parameter : parameters.entrySet()) {
      String name = parameter.getKey();
      if (name.isEmpty() || name.indexOf('=') >= 0 || name.indexOf('\0') >= 0) {
        return Optional.of("the parameter name '" + name + "' cannot stand in an environment");
      }
      if (parameter.getValue().indexOf('\0') >= 0) {
        return Optional.of("the value of parameter " + name + " has a NUL in it");
      }
    }
    return Optional.empty();
  }

  /** Returns {@code configured} plus the variables that every OCF agent always receives. */
  static ImmutableSortedMap<String, String> common(Map<String, String> configured) {
    SortedMap<String, String> all = new TreeMap<>(configured);
    all.put("OCF_RA_VERSION_MAJOR", "1");
    all.put("OCF_RA_VERSION_MINOR", "1");
    all.put("OCF_EXIT_REASON_PREFIX", AgentResultConverter.EXIT_REASON_PREFIX);
    all.put("OCF_RESKEY_crm_feature_set", FEATURE_SET);
    return ImmutableSortedMap.copyOfSorted(all);
  }

  static void add(AgentCall call, Path root, Map<String, String> all) {
    all.put("OCF_ROOT", root.toString());
    all.put("OCF_RESOURCE_INSTANCE", call.resource());
    all.put("OCF_RESOURCE_TYPE", call.agent().type());
    all.put("OCF_RESOURCE_PROVIDER", call.agent().provider());
    all.put("__OCF_ACTION", call.action());
    call.parameters().forEach((name, value) -> all.put("OCF_RESKEY_" + name, value));
    // As in Pacemaker, hide the expected exit code: only the cluster judges the result.
    all.remove("OCF_RESKEY_CRM_meta_op_target_rc");
    String level = call.parameters().get(LEVEL);
    if (level != null) {
      all.put(LEVEL, level);
      all.remove("OCF_RESKEY_" + LEVEL);
    }
  }
}
