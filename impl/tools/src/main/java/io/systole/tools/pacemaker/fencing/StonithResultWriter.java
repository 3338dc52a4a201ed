package io.systole.tools.pacemaker.fencing;

import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Terminal;
import io.systole.tools.pacemaker.PacemakerXmlResultWriter;
import io.systole.xml.Element;
import java.util.List;

/**
 * Writes results of {@code stonith_admin}, as text or in Pacemaker's XML.
 *
 * @param request the whole command line
 * @param xml whether the output is XML
 */
record StonithResultWriter(Terminal terminal, String request, boolean xml) {

  /** The labels of a list: its title, and the singular and plural for its entries. */
  record Kind(String title, String one, String many) {

    String count(int size) {
      return size + " " + (size == 1 ? one : many) + " found";
    }
  }

  void list(Kind kind, List<String> names) {
    if (xml) {
      content(
          entries(
              kind,
              names.stream().map(name -> Element.builder("item").text(name).build()).toList()));
    } else {
      names.forEach(terminal::line);
      terminal.line(kind.count(names.size()));
    }
  }

  static Element entries(Kind kind, List<Element> entries) {
    return Element.builder("list")
        .attribute("name", kind.title())
        .attribute("count", entries.size())
        .children(entries)
        .build();
  }

  /** Reports success without any content: an empty result in XML, and nothing in text output. */
  void done() {
    if (xml) {
      PacemakerXmlResultWriter.print(terminal, request, List.of(), ExitCode.OK);
    }
  }

  void content(Element content) {
    content(content, ExitCode.OK);
  }

  void content(Element content, ExitCode code) {
    PacemakerXmlResultWriter.print(terminal, request, List.of(content), code);
  }
}
