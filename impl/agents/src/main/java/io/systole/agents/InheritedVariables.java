package io.systole.agents;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import io.systole.posix.MemoryLock;
import java.util.List;
import java.util.Map;

/** Chooses the variables that agents inherit from this process. The others may hold secrets. */
final class InheritedVariables {
  /** The variable in which the launcher lists the variables set by the node's systemd unit. */
  private static final String OF_UNIT = "SYSTOLE_AGENT_VARIABLES";

  private static final ImmutableSet<String> NAMES = ImmutableSet.of("HOME", "TZ");

  /** Prefixes of inherited variables. The commands that agents call read these variables. */
  private static final ImmutableList<String> FAMILIES = ImmutableList.of("CIB_", "SYSTOLE_");

  /** Variables that have an inherited prefix, but apply to this process only. */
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
