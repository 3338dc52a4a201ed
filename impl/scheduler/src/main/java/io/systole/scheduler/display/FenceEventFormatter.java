package io.systole.scheduler.display;

import io.systole.xml.Element;

/** Converts a {@code <fenced>} element of the fencer to the formats of Pacemaker's tools. */
public final class FenceEventFormatter {

  private FenceEventFormatter() {}

  /** The fencing action as a noun for a sentence, such as "unfencing". */
  public static String action(Element operation) {
    String word = operation.attribute("action", "");
    return switch (word) {
      case "off" -> "turning off";
      case "on" -> "unfencing";
      default -> word;
    };
  }

  public static boolean hasFailed(Element operation) {
    return operation.attribute("status", "").equals("failed");
  }

  public static boolean isPending(Element operation) {
    return !hasFailed(operation) && !operation.attribute("status", "").equals("ok");
  }

  /**
   * Builds a {@code <fence_event>} from a fencing operation of the fencer.
   *
   * @param extendedStatus the extended status, written for a pending operation
   * @param completed the end time, written for a finished operation
   */
  public static Element xml(Element operation, String extendedStatus, String completed) {
    Element.Builder xml =
        Element.builder("fence_event")
            .attribute("action", operation.attribute("action", ""))
            .attribute("target", operation.attribute("target", ""))
            .attribute("client", operation.attribute("client", ""))
            .attribute("origin", operation.attribute("client-node", ""));
    if (isPending(operation)) {
      return xml.attributes("status", "pending", "extended-status", extendedStatus).build();
    }
    return xml.attribute("status", hasFailed(operation) ? "failed" : "success")
        .attribute("exit-reason", operation.attribute("reason").filter(r -> !r.isEmpty()))
        .attribute("delegate", operation.attribute("executor"))
        .attribute("completed", completed)
        .build();
  }
}
