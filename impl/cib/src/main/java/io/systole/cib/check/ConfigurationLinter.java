package io.systole.cib.check;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Finding;
import io.systole.xml.Element;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Finds semantic problems in a CIB that is valid by its grammar. As in Pacemaker's {@code
 * crm_verify}, a problem is an error if the scheduler cannot use the element, and otherwise a
 * warning.
 */
public final class ConfigurationLinter {

  private ConfigurationLinter() {}

  /**
   * Returns only the warnings about options: invalid values that fall back to the default, and
   * names without effect. Daemons log these for their current CIB.
   *
   * @param cib a whole document
   */
  public static ImmutableList<Finding> options(Element cib) {
    List<Finding> findings = new ArrayList<>();
    OptionChecks options = new OptionChecks(findings);
    TreeCursor.walk(
        cib,
        place -> {
          if (!place.isIn("status")) {
            options.check(place);
          }
        });
    return ImmutableList.copyOf(findings);
  }

  /**
   * Warns of pitfalls in a CIB taken over from Pacemaker. Pacemaker has no such warnings.
   *
   * @param machine the machine's time zone, in which Pacemaker would evaluate date rules
   */
  public static ImmutableList<Finding> hints(Element cib, ZoneId machine) {
    List<Finding> findings = new ArrayList<>();
    PitfallChecks hints = new PitfallChecks(cib, machine, findings);
    TreeCursor.walk(
        cib,
        place -> {
          if (!place.isIn("status")) {
            hints.check(place);
          }
        });
    return ImmutableList.copyOf(findings);
  }

  /**
   * Returns all findings, in document order.
   *
   * @param cib a whole document that is valid by its declared schema
   */
  public static ImmutableList<Finding> check(Element cib) {
    List<Finding> findings = new ArrayList<>();
    OperationChecks operations = new OperationChecks(findings);
    OptionChecks options = new OptionChecks(findings);
    DateChecks dates = new DateChecks(findings);
    FenceDeviceChecks devices = new FenceDeviceChecks(cib, findings);
    ResourceClassChecks classes = new ResourceClassChecks(findings);
    NodeAndTemplateChecks definitions = new NodeAndTemplateChecks(cib, findings);
    FailureOptionChecks failures = new FailureOptionChecks(cib, findings);
    TreeCursor.walk(
        cib,
        place -> {
          if (!place.isIn("status")) {
            operations.check(place);
            options.check(place);
            dates.check(place);
            devices.check(place);
            classes.check(place);
            definitions.check(place);
            failures.check(place);
          }
        });
    UnpromotableClone.all(cib).forEach(clone -> findings.add(clone.finding()));
    findings.sort(Comparator.comparingInt(Finding::line).thenComparingInt(Finding::column));
    return ImmutableList.copyOf(findings);
  }

  /** Whether a finding reports that fencing is enabled without a device. */
  public static boolean lacksFenceDevice(Finding finding) {
    return finding.reason().equals(FenceDeviceChecks.NO_DEVICE);
  }
}
