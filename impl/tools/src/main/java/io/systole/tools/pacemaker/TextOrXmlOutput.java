package io.systole.tools.pacemaker;

import io.systole.admin.AdminException;
import io.systole.scheduler.display.TextListWriter;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.OutputFormat;
import io.systole.tools.command.ToolException;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.cli.CommandLine;

/** The output of a command, as lines of text or as XML elements. */
public final class TextOrXmlOutput {

  private final Context context;
  private final boolean xml;
  private final List<Element> elements = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();

  public TextOrXmlOutput(Context context, CommandLine line) throws AdminException {
    this.context = context;
    this.xml = OutputFormat.of(line) == OutputFormat.XML;
  }

  public boolean isXml() {
    return xml;
  }

  /** Adds one result, given both as a line of text and as an XML element. */
  public void add(String line, Element element) {
    if (xml) {
      elements.add(element);
    } else {
      context.terminal().line(line);
    }
  }

  /** Adds a result with any number of lines, given both as text and as XML. */
  public void add(TextListWriter text, List<Element> parts) {
    if (xml) {
      elements.addAll(parts);
    } else {
      context.terminal().out().print(text);
    }
  }

  /** Adds an element that appears only in XML output. */
  public void add(Element element) {
    elements.add(element);
  }

  /** Prints a line, unless the output is XML. */
  public void note(String line) {
    if (!xml) {
      context.terminal().line(line);
    }
  }

  /** Adds a problem that does not make the command fail. */
  public void warn(String problem) {
    if (xml) {
      warnings.add(problem);
    } else {
      context.terminal().err().println(problem);
    }
  }

  /** Adds a document. In XML output, the document becomes the text of an element {@code name}. */
  public void addDocument(String name, Element document) {
    addDocument(name, Xml.writeBare(document));
  }

  public void addDocument(String name, String text) {
    if (xml) {
      elements.add(Element.builder(name).text(text).build());
    } else {
      context.terminal().document(text);
    }
  }

  public ExitCode end(ExitCode code) {
    if (!warnings.isEmpty()) {
      PacemakerXmlResultWriter.printFailure(
          context, elements, code, warnings.toArray(String[]::new));
    } else if (xml) {
      PacemakerXmlResultWriter.print(context, elements, code);
    }
    return code;
  }

  /** Ends the command with the error {@code why}, after the results that were already added. */
  public ExitCode fail(ExitCode code, String why) throws AdminException {
    if (!xml) {
      throw new ToolException(code, why, "");
    }
    String command = context.request().split(" ", 2)[0];
    PacemakerXmlResultWriter.printFailure(context, elements, code, command + ": " + why);
    return code;
  }
}
