package io.systole.daemons.controller;

import com.google.common.base.Ascii;
import io.systole.agents.AgentResult;
import io.systole.agents.OperationStatus;
import io.systole.agents.ProcessOutput;
import io.systole.cib.alerts.AlertCall;
import io.systole.cib.secrets.SecretRedaction;
import io.systole.xml.Element;

/** Builds the XML elements that report the results of alert agents. */
final class AlertMessages {

  /** How many trailing characters of each output of an agent are kept with its result. */
  private static final int KEPT_OUTPUT = 4096;

  private static final int MAX_LAST_LINE = 1000;

  private AlertMessages() {}

  static Element result(AlertCall call, long sequence, AgentResult result) {
    Element.Builder told = result(call, sequence, result.isOk());
    told.attribute("took-millis", result.took().toMillis());
    if (!result.isOk()) {
      told.attribute("reason", reason(result));
    }
    output("output", result.output(), told);
    output("errors", result.errors(), told);
    return told.build();
  }

  static Element notCalled(AlertCall call, long sequence, String reason) {
    return result(call, sequence, false).attribute("reason", reason).build();
  }

  private static Element.Builder result(AlertCall call, long sequence, boolean succeeded) {
    return Element.builder("alert-result")
        .attribute("alert", call.alert())
        .attribute("recipient", SecretRedaction.STANDARD.text(call.recipient()))
        .attribute("kind", call.event().kind())
        .attribute("sequence", sequence)
        .attribute("finished", System.currentTimeMillis() / 1000)
        .attribute("status", succeeded ? "ok" : "failed");
  }

  private static String reason(AgentResult result) {
    if (!result.reason().isEmpty()) {
      return result.reason();
    }
    String last = result.explained().reason();
    return result.status() == OperationStatus.DONE
        ? "the agent ended with exit status "
            + result.exitCode()
            + (last.isEmpty() ? "" : ": " + Ascii.truncate(last, MAX_LAST_LINE, "..."))
        : result.status().meaning();
  }

  private static void output(String name, ProcessOutput output, Element.Builder to) {
    String text = output.text();
    if (!text.isBlank()) {
      String end = text.substring(Math.max(0, text.length() - KEPT_OUTPUT));
      to.child(Element.builder(name).text(end).build());
    }
  }
}
