package io.systole.protocol.fencing;

import com.google.common.base.Splitter;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Applies an administrator's manual changes to a fencer's devices and levels. The changes last only
 * until the controller sends the configuration again.
 */
public final class ManualDeviceChanges {

  private static final Splitter IDS = Splitter.on(',').omitEmptyStrings().trimResults();

  private ManualDeviceChanges() {}

  /**
   * Adds the devices and levels in {@code added} to {@code devices}. A new device replaces an old
   * device with the same id. Two levels with the same target and index are merged into one.
   */
  public static Element with(Element devices, Element added) {
    Element all = devices;
    for (Element child : added.children()) {
      Predicate<Element> same = same(child);
      all = all.withoutChildren(same).plus(child.is("level") ? extended(all, child) : child);
    }
    return all;
  }

  private static Element extended(Element devices, Element level) {
    String ids =
        Stream.concat(devices.children().stream().filter(same(level)), Stream.of(level))
            .flatMap(part -> IDS.splitToStream(part.attribute("devices", "")))
            .distinct()
            .collect(Collectors.joining(","));
    return level.with("devices", ids);
  }

  /**
   * Removes the devices and levels in {@code removed} from {@code devices}.
   *
   * @throws IllegalArgumentException if {@code removed} contains any other element
   */
  public static Element without(Element devices, Element removed) {
    Element rest = devices;
    for (Element child : removed.children()) {
      rest = rest.withoutChildren(same(child));
    }
    return rest;
  }

  private static Predicate<Element> same(Element child) {
    return switch (child.name()) {
      case "device" -> known -> known.is("device") && known.id().equals(child.id());
      case "level" ->
          known ->
              known.is("level")
                  && NodeName.same(known.attribute("target", ""), child.attribute("target", ""))
                  && known.attribute("index").equals(child.attribute("index"));
      default ->
          throw new IllegalArgumentException(
              "<" + child.name() + "> is neither a device nor a level");
    };
  }
}
