package io.systole.protocol.status;

import com.google.common.collect.ImmutableMap;
import io.systole.cib.NodeState;
import io.systole.kernel.NodeName;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The transient attributes by which a node reports its own faults. They reach the DC even after the
 * node's controller has stopped taking part in the cluster.
 */
final class FaultAttributes {
  /** The node attribute with the reason why the controller has stopped taking part. */
  static final String DAEMON_FAULT = "#sick-daemon";

  private FaultAttributes() {}

  static ImmutableMap<String, Optional<String>> wanted(StatusState status) {
    StatusState.Replica replica = status.replica();
    return ImmutableMap.of(
        NodeState.DISK_FAULT,
        replica.disk(),
        DAEMON_FAULT,
        status.daemonFault(),
        NodeState.WAITING_CHANGES,
        replica.notices().waiting(),
        NodeState.SET_ASIDE,
        replica.notices().setAside());
  }

  static List<StatusEffect> corrections(StatusState status, NodeName self) {
    Map<String, String> known = status.attributesOf(self);
    return wanted(status).entrySet().stream()
        .filter(one ->
            status.attributes().isPresent()
                && !one.getValue().equals(Optional.ofNullable(known.get(one.getKey()))))
        .<StatusEffect>map(
            one -> new StatusEffect.UpdateAttribute(self, one.getKey(), one.getValue()))
        .toList();
  }
}
