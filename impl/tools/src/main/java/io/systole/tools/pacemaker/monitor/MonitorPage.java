package io.systole.tools.pacemaker.monitor;

import io.systole.scheduler.display.HtmlListWriter;
import org.apache.commons.cli.CommandLine;

/**
 * Wraps the HTML output of {@code crm_mon} in a complete page.
 *
 * @param stylesheet the URI of the style sheet; empty for none
 * @param cgi whether a web server runs the command
 */
record MonitorPage(String title, String stylesheet, boolean cgi) {

  static MonitorPage of(CommandLine line) {
    return new MonitorPage(
        line.getOptionValue("html-title", "Cluster Status"),
        line.getOptionValue("html-stylesheet", ""),
        line.hasOption("html-cgi"));
  }

  String around(String body) {
    String link = "<link rel=\"stylesheet\" href=\"" + HtmlListWriter.escaped(stylesheet) + "\">";
    return (cgi ? "Content-Type: text/html\n\n" : "")
        + "<!DOCTYPE html>\n<html>\n<head><meta charset=\"utf-8\"><title>"
        + HtmlListWriter.escaped(title)
        + "</title>"
        + (stylesheet.isEmpty() ? "" : link)
        + "</head>\n<body>\n"
        + body
        + "</body>\n</html>\n";
  }
}
