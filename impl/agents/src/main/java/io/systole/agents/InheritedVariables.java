package io.systole.agents;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import io.systole.posix.MemoryLock;
import java.util.List;
import java.util.Map;

/**
 * Chooses the environment variables that agents inherit from this process. All other variables are
 * withheld, since they may hold secrets.
 */
final class InheritedVariables {
  /** The environment variable in which Systole's unit names more variables for agents. */
  private static final String OF_UNIT = "SYSTOLE_AGENT_VARIABLES";

  private static final ImmutableSet<String> NAMES = ImmutableSet.of("HOME", "TZ");

  /** Agents inherit variables with these prefixes, for the commands that they call. */
  private static final ImmutableList<String> FAMILIES = ImmutableList.of("CIB_", "SYSTOLE_");

  /** These variables are meant only for this process, so agents do not inherit them. */
  private static final ImmutableSet<String> FOR_DAEMONS =
      ImmutableSet.of(
          ProcessLimitsReset.OPEN_FILES,
          ProcessLimitsReset.CORE_BYTES,
          MemoryLock.VARIABLE,
          OF_UNIT);

  private InheritedVariables() {}

  static ImmutableMap<String, String> of(Map<String, String> environment) {
    List<String> ofUnit = Splitter.on(' ').splitToList(environment.getOrDefault(OF_UNIT, ""));
    return ImmutableMap.copyOf(
        Maps.filterKeys(environment, name -> ofUnit.contains(name) || isAlwaysInherited(name)));
  }

  private static boolean isAlwaysInherited(String name) {
    return NAMES.contains(name)
        || (FAMILIES.stream().anyMatch(name::startsWith) && !FOR_DAEMONS.contains(name));
  }
}
