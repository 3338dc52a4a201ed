package io.systole.tools.pacemaker;

import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Terminal;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.List;

/** Writes a command's XML output, with Pacemaker's root element {@code <pacemaker-result>}. */
public final class PacemakerXmlResultWriter {

  private static final String API_VERSION = "2.30";

  private PacemakerXmlResultWriter() {}

  public static void print(Context context, List<Element> content, ExitCode code) {
    print(context.terminal(), context.request(), content, code);
  }

  /**
   * Writes a result and the exit status.
   *
   * @param request the whole command line
   */
  public static void print(
      Terminal terminal, String request, List<Element> content, ExitCode code) {
    print(terminal, request, content, status(code).build());
  }

  /** Writes the results collected so far, the exit status and the error messages. */
  public static void printFailure(
      Context context, List<Element> content, ExitCode code, String... why) {
    Element.Builder errors = Element.builder("errors");
    for (String error : why) {
      errors.child(Element.builder("error").text(error).build());
    }
    Element status = status(code).child(errors.build()).build();
    print(context.terminal(), context.request(), content, status);
  }

  private static Element.Builder status(ExitCode code) {
    return Element.builder("status")
        .attribute("code", code.status())
        .attribute("message", code.description());
  }

  private static void print(
      Terminal terminal, String request, List<Element> content, Element status) {
    terminal.document(
        Xml.writeBare(
            Element.builder("pacemaker-result")
                .attribute("api-version", API_VERSION)
                .attribute("request", request)
                .children(content)
                .child(status)
                .build()));
  }
}
