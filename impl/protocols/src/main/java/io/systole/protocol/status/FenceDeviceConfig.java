package io.systole.protocol.status;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.cib.Cib;
import io.systole.cib.NodeState;
import io.systole.cib.resources.FenceDevices;
import io.systole.cib.resources.FencingTopology;
import io.systole.cib.resources.NodeDefinition;
import io.systole.cib.resources.ResolvedConfiguration;
import io.systole.kernel.Draft;
import io.systole.kernel.NodeName;
import io.systole.protocol.evidence.RecoveryOnEvidenceOption;
import io.systole.xml.Element;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Extracts the fence devices and levels from the CIB for the fencer, which reads no CIB. */
public final class FenceDeviceConfig {

  private FenceDeviceConfig() {}

  static void push(
      Draft<StatusState, StatusEffect> draft, NodeName self, StatusEvent.DevicesDue due) {
    StatusState status = draft.state();
    Cib cib = status.cib();
    Optional<StatusState.Pushed> before =
        status.pushed().filter(pushed -> pushed.epoch().equals(due.epoch()));
    // Wait for the first CIB. The fencer would take an empty list to mean "no fencing levels".
    if (cib.equals(Cib.empty())
        || before
            .filter(pushed -> pushed.quorate() == due.quorate() && stillHolds(pushed, status, self))
            .isPresent()) {
      return;
    }
    Element configured = devices(status, self);
    if (RecoveryOnEvidenceOption.isInEffect(status.options())) {
      configured = configured.with(RecoveryOnEvidenceOption.ATTRIBUTE, "true");
    }
    Element devices =
        WatchdogAttributes.targets(status, due.quorate())
            .device()
            .map(configured::plus)
            .orElse(configured);
    StatusState.Devices sent =
        new StatusState.Devices(
            devices.children("device").stream().map(Element::id).collect(toImmutableList()),
            devices.digest());
    draft.set(
        status.withPushed(
            Optional.of(
                new StatusState.Pushed(
                    due.epoch(),
                    cib,
                    status.cibAtSeconds(),
                    due.quorate(),
                    cib.hasDateRule(),
                    sent))));
    if (before.filter(last -> last.devices().equals(sent)).isEmpty()) {
      draft.emit(new StatusEffect.PushDevices(due.epoch(), devices));
    }
  }

  /**
   * Returns the devices for this node's fencer, including edits that the CIB has not accepted yet
   * (ADR 40). Suppose that a cluster of two loses a node, and the fence device is misconfigured.
   * The repair can't be accepted before the fencing, and the fencing needs the repair. The
   * scheduler and the cluster options use only the accepted configuration.
   */
  static Element devices(StatusState status, NodeName self) {
    return devices(status.replica().held().orElse(status.cib()), status.cibAtSeconds(), self);
  }

  /** Whether the devices last sent to the fencer are still current, as after most CIB changes. */
  private static boolean stillHolds(StatusState.Pushed pushed, StatusState status, NodeName self) {
    Cib then = pushed.from();
    Cib now = status.cib();
    return then.equals(now)
        || ((!pushed.dated() || pushed.atSeconds() == status.cibAtSeconds())
            && then.configurationDigest().equals(now.configurationDigest())
            && then.root().attribute("dc-uuid").equals(now.root().attribute("dc-uuid"))
            && (then.nodeState(self).equals(now.nodeState(self))
                || (attributes(then, self).equals(attributes(now, self))
                    && pushed.devices().ids().stream()
                        .allMatch(id -> runs(then, self, id) == runs(now, self, id)))));
  }

  private static ImmutableList<Element> attributes(Cib cib, NodeName self) {
    return cib.nodeState(self)
        .map(state -> state.children(NodeState.TRANSIENT))
        .orElse(ImmutableList.of());
  }

  /**
   * The devices that a node may use, and all levels.
   *
   * @param nowSeconds the time for which rules are evaluated, since 1970
   */
  public static Element devices(Cib cib, long nowSeconds, NodeName self) {
    ResolvedConfiguration configuration = ResolvedConfiguration.of(cib.root(), nowSeconds);
    Element.Builder devices = Element.builder("devices");
    for (FenceDevices.Device device : FenceDevices.usableOn(configuration, self.value())) {
      if (!device.id().isEmpty() && !device.agent().isEmpty()) {
        devices.child(device(device, runs(cib, self, device.id())));
      }
    }
    addLevels(configuration, devices);
    return devices.build();
  }

  private static Element device(FenceDevices.Device device, boolean verified) {
    Element.Builder element =
        Element.builder("device")
            .attribute("id", device.id())
            .attribute("agent", device.agent())
            .attribute("targets", "")
            .attribute("priority", device.priority())
            .attribute("verified", Boolean.toString(verified));
    if (device.unfences()) {
      element.attribute("provides", "unfencing");
    }
    device
        .parameters()
        .forEach((name, value) -> {
          if (!name.isEmpty()) {
            element.child(Element.of("param", "name", name, "value", value));
          }
        });
    return element.build();
  }

  private static boolean runs(Cib cib, NodeName self, String device) {
    return ResultInCib.resource(cib.nodeState(self), device)
        .filter(history -> history.attribute("class", "stonith").equals("stonith"))
        .stream()
        .flatMap(history -> history.children().stream())
        .anyMatch(entry -> new ResultInCib(self, device, entry).leftItStarted());
  }

  /** Resolves each level's targets to node names, because a fencer knows no node attributes. */
  private static void addLevels(ResolvedConfiguration configuration, Element.Builder devices) {
    FencingTopology topology = FencingTopology.of(configuration.element());
    if (topology.isEmpty()) {
      return;
    }
    // Names are compared ignoring case. Add configured nodes first, to keep their spelling.
    Map<String, Map<String, String>> targets = new TreeMap<>(Comparator.comparing(NodeName::key));
    for (NodeDefinition node : NodeDefinition.all(configuration.element())) {
      targets.put(
          node.name(),
          node.listed().map(configuration.nodeAttributes()::permanent).orElse(ImmutableMap.of()));
    }
    topology.namedNodes().forEach(name -> targets.putIfAbsent(name, ImmutableMap.of()));
    targets.forEach((name, attributes) -> {
      if (NodeName.isValid(name)) {
        addLevels(name, topology.of(name, attributes), devices);
      }
    });
  }

  private static void addLevels(
      String target, ImmutableList<FencingTopology.Level> levels, Element.Builder devices) {
    for (FencingTopology.Level level : levels) {
      devices.child(
          Element.builder("level")
              .attribute("target", target)
              .attribute("index", level.index())
              .attribute("devices", String.join(",", level.devices()))
              .build());
    }
  }
}
