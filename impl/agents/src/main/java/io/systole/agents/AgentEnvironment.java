package io.systole.agents;

import com.google.common.collect.ImmutableSortedMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The environment variables that all kinds of agent receive, modeled on Pacemaker's. The
 * differences from Pacemaker are in docs/reference/agent-environment.md.
 */
final class AgentEnvironment {

  /** The defaults turn syslog off, because an agent's log messages can contain secrets. */
  private static final ImmutableSortedMap<String, String> DEFAULTS =
      ImmutableSortedMap.of(
          "HA_LOGFACILITY", "none",
          "HA_logfacility", "none",
          "PCMK_logfacility", "none",
          "HA_debug", "0",
          "PCMK_debug", "0",
          "HA_mcp", "true",
          "PCMK_mcp", "true",
          "OCF_OUTPUT_FORMAT", "text",
          "PCMK_service", "pacemaker-execd");

  private AgentEnvironment() {}

  /** The environment of init scripts and alert agents. Settings override the defaults. */
  static ImmutableSortedMap<String, String> common(AgentSettings settings) {
    return with(ImmutableSortedMap.of(), settings);
  }

  /** The environment of OCF agents. They log to standard error unless given a log file. */
  static ImmutableSortedMap<String, String> ofOcfAgents(AgentSettings settings) {
    return with(ImmutableSortedMap.of(AgentLogFile.VARIABLE, "/dev/stderr"), settings);
  }

  /**
   * The environment of fence agents. The fence-agents library switches off its built-in timeouts
   * only if {@code PCMK_service} is {@code pacemaker-fenced}.
   */
  static ImmutableSortedMap<String, String> ofFenceAgents(AgentSettings settings) {
    return with(ImmutableSortedMap.of("PCMK_service", "pacemaker-fenced"), settings);
  }

  private static ImmutableSortedMap<String, String> with(
      Map<String, String> ofKind, AgentSettings settings) {
    SortedMap<String, String> all = new TreeMap<>(DEFAULTS);
    all.putAll(ofKind);
    all.putAll(settings.environment());
    return ImmutableSortedMap.copyOfSorted(all);
  }
}
