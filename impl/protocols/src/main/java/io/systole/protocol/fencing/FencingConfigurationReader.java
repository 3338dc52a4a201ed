package io.systole.protocol.fencing;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.cib.values.Values;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import io.systole.xml.RequiredAttributes;
import java.util.Comparator;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Reads the configuration that a controller sends to its fencer:
 *
 * <pre>{@code
 * <devices>
 *   <device id="" agent="" targets="n1 n2" priority="0" verified="true" provides="unfencing">
 *     <param name="" value=""/>
 *   </device>
 *   <level target="" index="1" devices="a,b"/>
 * </devices>
 * }</pre>
 */
public final class FencingConfigurationReader {

  private static final Splitter IDS = Splitter.on(',').omitEmptyStrings().trimResults();

  private FencingConfigurationReader() {}

  /** Reads a configuration, and ignores its mistakes instead of reporting them. */
  public static FencingConfiguration read(Element devices, AgentAbilities abilities) {
    return read(devices, abilities, mistake -> {});
  }

  /**
   * Reads a configuration. An invalid device or level is left out, so that the others can still
   * fence.
   *
   * @param mistakes receives a description of each mistake
   */
  public static FencingConfiguration read(
      Element devices, AgentAbilities abilities, Consumer<String> mistakes) {
    SortedMap<String, FenceDevice> byId = new TreeMap<>();
    for (Element device : devices.children("device")) {
      try {
        FenceDevice read = device(device, abilities);
        byId.put(read.id(), read);
      } catch (IllegalArgumentException e) {
        mistakes.accept("fence device " + device.id() + " is not used: " + e.getMessage());
      }
    }
    return new FencingConfiguration(ImmutableSortedMap.copyOf(byId), topology(devices, mistakes));
  }

  private static FenceDevice device(Element element, AgentAbilities abilities) {
    String id = RequiredAttributes.text(element, "id");
    String agent = RequiredAttributes.text(element, "agent");
    SortedMap<String, String> values = new TreeMap<>();
    for (Element param : element.children("param")) {
      values.put(RequiredAttributes.text(param, "name"), param.attribute("value", ""));
    }
    DeviceParameters parameters = DeviceParameters.of(values);
    boolean provides = element.attribute("provides", "").equals("unfencing");
    return new FenceDevice(
        id,
        agent,
        parameters.all(),
        parameters.hosts(
            element.attribute("targets", ""),
            parameters.can("list", abilities.can(agent, "list")),
            parameters.can("status", abilities.can(agent, "status"))),
        actions(agent, parameters, abilities),
        parameters.delay(),
        priority(element),
        parameters.actionLimit(),
        element.attribute("verified", "false").equals("true"),
        abilities.switchPower(agent) && !provides && !parameters.leavesOff(),
        abilities.unfencing(agent, provides));
  }

  private static ImmutableSortedMap<FencingAction, ActionTerms> actions(
      String agent, DeviceParameters parameters, AgentAbilities abilities) {
    ImmutableSortedMap.Builder<FencingAction, ActionTerms> actions =
        ImmutableSortedMap.naturalOrder();
    for (FencingAction action : FencingAction.values()) {
      if (parameters.can(action.word(), abilities.can(agent, action.word()))) {
        actions.put(action, parameters.terms(action));
      }
    }
    return actions.buildOrThrow();
  }

  private static int priority(Element device) {
    return Values.strictNumber(device.attribute("priority", "0"))
        .map(number -> Math.clamp(number, Integer.MIN_VALUE, Integer.MAX_VALUE))
        .orElse(0);
  }

  private static ImmutableSortedMap<NodeName, ImmutableList<FencingLevel>> topology(
      Element devices, Consumer<String> mistakes) {
    SortedMap<NodeName, SortedMap<Long, FencingLevel>> byTarget =
        new TreeMap<>(Comparator.comparing(target -> NodeName.key(target.value())));
    for (Element level : devices.children("level")) {
      try {
        byTarget
            .computeIfAbsent(FencingMessageCodec.node(level, "target"), t -> new TreeMap<>())
            .put(index(level), new FencingLevel(ids(level)));
      } catch (IllegalArgumentException e) {
        mistakes.accept("a fencing level is not used: " + e.getMessage());
      }
    }
    ImmutableSortedMap.Builder<NodeName, ImmutableList<FencingLevel>> topology =
        ImmutableSortedMap.naturalOrder();
    byTarget.forEach((target, levels) -> {
      if (!levels.isEmpty()) {
        topology.put(target, ImmutableList.copyOf(levels.values()));
      }
    });
    return topology.buildOrThrow();
  }

  private static long index(Element level) {
    long index = RequiredAttributes.number(level, "index");
    if (index < 1 || index > FencingLevel.MAX_LEVELS) {
      throw new IllegalArgumentException(
          "it has index " + index + "; allowed are 1 to " + FencingLevel.MAX_LEVELS);
    }
    return index;
  }

  private static ImmutableList<String> ids(Element level) {
    ImmutableList<String> ids =
        ImmutableList.copyOf(IDS.split(RequiredAttributes.text(level, "devices")));
    if (ids.isEmpty()) {
      throw new IllegalArgumentException("it names no device");
    }
    return ids;
  }
}
