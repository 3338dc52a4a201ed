package io.systole.cib.check;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.Finding;
import io.systole.cib.SpellingSuggestions;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.ClusterOptions;
import io.systole.cib.resources.FenceDevices;
import io.systole.xml.Element;
import java.util.List;

/** Checks that the required fence devices exist (Pacemaker Explained, "Fencing"). */
final class FenceDeviceChecks {

  static final String NO_DEVICE = "there is no fence device, so that nothing would be started";

  private static final Splitter COMMAS = Splitter.on(',').trimResults().omitEmptyStrings();

  private final List<Finding> findings;
  private final ImmutableSortedSet<String> devices;
  private final boolean needsDevice;

  FenceDeviceChecks(Element cib, List<Finding> findings) {
    this.findings = findings;
    this.devices =
        FenceDevices.all(cib).stream()
            .map(Element::id)
            .collect(ImmutableSortedSet.toImmutableSortedSet(String::compareTo));
    var options = ClusterOptions.withoutRules(cib);
    this.needsDevice =
        options.flag(ClusterOption.FENCING_ENABLED) && !options.flag(ClusterOption.HAVE_WATCHDOG);
  }

  void check(TreeCursor place) {
    switch (place.element().name()) {
      case "resources" -> {
        if (needsDevice && devices.isEmpty() && !place.isIn("status")) {
          findings.add(
              place.error(
                  NO_DEVICE,
                  "configure one, or set fencing-enabled to false where no data are shared"));
        }
      }
      case "fencing-level" -> level(place);
      default -> {
        // Other elements do not concern fence devices.
      }
    }
  }

  private void level(TreeCursor place) {
    for (String device : COMMAS.split(place.element().attribute("devices", ""))) {
      if (!devices.contains(device)) {
        findings.add(
            place.warning(
                lenientFormat("there is no fence device '%s', so the level fails", device),
                SpellingSuggestions.suggest(device, devices)
                    .map(other -> lenientFormat("did you mean '%s'?", other))
                    .orElse("name devices that are configured")));
      }
    }
  }
}
