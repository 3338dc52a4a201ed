package io.systole.setup.takeover;

import com.google.common.base.Ascii;
import io.systole.xml.Element;

/** The kinds of findings from the checks of a node before a takeover. */
public enum PreflightFinding {
  /** A finding that prevents the takeover, even with {@code --force}. */
  OBSTACLE,
  /** A finding that prevents the takeover, unless {@code --force} is given. */
  PROBLEM,
  WARNING,
  /** Advice for the administrator. It is printed only once, even if several nodes report it. */
  ADVICE;

  Element saying(String text) {
    return Element.of(word(), "text", text);
  }

  public boolean is(Element found) {
    return found.is(word());
  }

  private String word() {
    return Ascii.toLowerCase(name());
  }
}
