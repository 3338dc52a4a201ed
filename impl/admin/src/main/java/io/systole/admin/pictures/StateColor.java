package io.systole.admin.pictures;

import io.systole.kernel.Task;
import java.util.Locale;

/** A color, named by its meaning. Pictures always show that meaning in words too. */
public enum StateColor {
  NEUTRAL("#6b7480", "#f1f3f5"),
  GOOD("#1a7f4b", "#e6f5ec"),
  CHANGING("#2563b8", "#e7effb"),
  WARNING("#a86500", "#fdf2dc"),
  DOWN("#c2302a", "#fcebe9");

  private final String strong;
  private final String pale;

  StateColor(String strong, String pale) {
    this.strong = strong;
    this.pale = pale;
  }

  /** The color of an operation such as {@code start} or {@code fence} in all pictures. */
  public static StateColor of(String operation) {
    return switch (Task.of(operation)) {
      case START, PROMOTE -> GOOD;
      case STOP, DEMOTE -> WARNING;
      default -> operation.equals("fence") ? DOWN : CHANGING;
    };
  }

  String strong() {
    return strong;
  }

  String pale() {
    return pale;
  }

  /** The CSS class by which a page's style sheet can set other colors. */
  public String styleClass() {
    return "tone-" + name().toLowerCase(Locale.ROOT);
  }
}
