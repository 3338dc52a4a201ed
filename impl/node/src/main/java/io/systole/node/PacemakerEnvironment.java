package io.systole.node;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.node.config.NodeConfiguration;
import io.systole.protocol.status.NodeActionLimits;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.logging.Logger;

/**
 * The environment variables that Pacemaker's systemd unit reads from files such as {@code
 * /etc/default/pacemaker} (Pacemaker Explained, "Host-Local Configuration"). Agents receive all of
 * these variables. The daemons obey only two. One makes a node start in standby or online, and the
 * other limits the node's parallel actions.
 */
public final class PacemakerEnvironment {
  /** Whether a node begins in standby or online. */
  public static final String START_STATE = "PCMK_node_start_state";

  private static final ImmutableSet<String> OBEYED =
      ImmutableSet.of(START_STATE, NodeActionLimits.VARIABLE);

  /** The files to read variables from. A value in a later file overrides an earlier one. */
  private static final ImmutableList<Path> FILES =
      ImmutableList.of(
          Path.of("/etc/default/pacemaker"),
          Path.of("/etc/sysconfig/pacemaker"),
          Path.of("/etc/default/sbd"),
          Path.of("/etc/sysconfig/sbd"));

  private static final int MAX_BYTES = 1 << 20;

  private PacemakerEnvironment() {}

  /** The variables in Pacemaker's and SBD's files; empty if several nodes share this machine. */
  public static ImmutableSortedMap<String, String> ofFiles(NodeConfiguration node) {
    return node.isOnlyNode() ? read(FILES) : ImmutableSortedMap.of();
  }

  /**
   * Returns a variable's value. The search order is {@code systole.xml}, this process's
   * environment, and then Pacemaker's files.
   */
  public static Optional<String> value(NodeConfiguration node, String name) {
    return Optional.ofNullable(node.agents().variables().get(name))
        .or(() -> Optional.ofNullable(System.getenv(name)))
        .or(() -> Optional.ofNullable(ofFiles(node).get(name)));
  }

  /** A warning with a remedy for each {@code PCMK_} variable that the daemons ignore. */
  public static ImmutableList<String> withoutEffect(Map<String, String> variables) {
    return variables.keySet().stream()
        .filter(name -> name.startsWith("PCMK_") && !OBEYED.contains(name))
        .map(name -> name + " has no effect on Systole's daemons; " + remedy(name))
        .collect(ImmutableList.toImmutableList());
  }

  private static String remedy(String name) {
    return switch (name) {
      case "PCMK_authkey_location", "PCMK_ca_file", "PCMK_cert_file", "PCMK_key_file" ->
          "name the file in <remote-nodes> of systole.xml";
      case "PCMK_remote_address", "PCMK_remote_port" ->
          "a remote node has it in <engine> of systole.xml";
      case "PCMK_logfile" -> "the folder of the logs is the attribute log of systole.xml";
      case "PCMK_fail_fast", "PCMK_panic_action" -> "see <supervision> of systole.xml";
      default -> "only agents receive it";
    };
  }

  static ImmutableSortedMap<String, String> read(List<Path> files) {
    Map<String, String> all = new TreeMap<>();
    for (Path file : files) {
      // Skip an unreadable file: an ordinary user's command might lack the permission.
      if (Files.isReadable(file)) {
        try (InputStream in = Files.newInputStream(file)) {
          all.putAll(
              EnvironmentFile.parse(new String(in.readNBytes(MAX_BYTES), StandardCharsets.UTF_8)));
        } catch (IOException e) {
          Logger.getLogger("io.systole.node")
              .warning("the variables of " + file + " are ignored: " + e);
        }
      }
    }
    return ImmutableSortedMap.copyOf(all);
  }
}
