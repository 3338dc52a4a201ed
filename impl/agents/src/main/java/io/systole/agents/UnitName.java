package io.systole.agents;

import com.google.common.collect.ImmutableList;
import java.util.Optional;

/**
 * The name of a unit of systemd, with its suffix.
 *
 * <p>Source: systemd.unit(5).
 */
record UnitName(String name) {

  private static final ImmutableList<String> ENDINGS =
      ImmutableList.of(".service", ".socket", ".mount", ".timer", ".path", ".target", ".swap");

  private static final int MAX_CHARACTERS = 255;

  /**
   * Converts a resource's type to a unit name. The default suffix is {@code .service}.
   *
   * @param forTemplate true to turn a unit template such as {@code getty@} into {@code
   *     getty@systole}, so that its metadata can be read
   */
  static UnitName of(String type, boolean forTemplate) {
    String ending = ENDINGS.stream().filter(type::endsWith).findFirst().orElse("");
    String base = type.substring(0, type.length() - ending.length());
    String instance = forTemplate && base.endsWith("@") ? "systole" : "";
    return new UnitName(base + instance + (ending.isEmpty() ? ".service" : ending));
  }

  /** The resource type for a unit file; empty if resources should not manage the unit. */
  static Optional<String> manageable(String file) {
    if (file.endsWith(".service")) {
      return Optional.of(file.substring(0, file.length() - ".service".length()));
    }
    boolean other = ENDINGS.stream().anyMatch(file::endsWith);
    return other && !file.endsWith(".target") ? Optional.of(file) : Optional.empty();
  }

  /** Whether this is a valid unit name. Only a valid name is safe to use as a folder name. */
  boolean isValid() {
    String base = name.substring(0, name.lastIndexOf('.'));
    return !base.isEmpty()
        && name.length() <= MAX_CHARACTERS
        && !base.startsWith(".")
        && !base.startsWith("@")
        && !base.endsWith("@")
        && base.chars().allMatch(UnitName::isAllowed);
  }

  boolean isService() {
    return name.endsWith(".service");
  }

  private static boolean isAllowed(int c) {
    return (c >= 'a' && c <= 'z')
        || (c >= 'A' && c <= 'Z')
        || (c >= '0' && c <= '9')
        || ":-_.\\@".indexOf(c) >= 0;
  }

  @Override
  public String toString() {
    return name;
  }
}
