package io.systole.cib.schema;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.xml.sax.ErrorHandler;
import org.xml.sax.SAXParseException;

/** Converts the validator's errors into findings that name the current element. */
final class GrammarFindings implements ErrorHandler {

  /** In a message of the validator, this text precedes the list of what is allowed. */
  private static final String EXPECTED = "; expected ";

  /** In a message about an invalid value, this text precedes the rule that the value breaks. */
  private static final String DEMANDED = "; must ";

  private final SaxEventEmitter events;
  private final String grammar;
  private final List<Finding> findings = new ArrayList<>();

  GrammarFindings(SaxEventEmitter events, String grammar) {
    this.events = events;
    this.grammar = grammar;
  }

  ImmutableList<Finding> all() {
    return ImmutableList.copyOf(findings);
  }

  @Override
  public void warning(SAXParseException e) {
    // The validator's warnings are never about the document.
  }

  @Override
  public void error(SAXParseException e) throws Grammar.EnoughFindings {
    String message = Objects.requireNonNullElse(e.getMessage(), "it does not fit");
    int end = message.indexOf(EXPECTED);
    if (end >= 0) {
      add(
          message.substring(0, end),
          grammar + " allows here " + message.substring(end + EXPECTED.length()));
      return;
    }
    int demand = message.indexOf(DEMANDED);
    if (demand >= 0) {
      add(
          message.substring(0, demand),
          grammar + " says that it must " + message.substring(demand + DEMANDED.length()));
    } else {
      add(message, "");
    }
  }

  private void add(String reason, String remedy) throws Grammar.EnoughFindings {
    findings.add(Finding.error(events.path(), reason, remedy));
    if (findings.size() == Grammar.MAX_FINDINGS) {
      throw new Grammar.EnoughFindings();
    }
  }

  @Override
  public void fatalError(SAXParseException e) throws Grammar.EnoughFindings {
    error(e);
  }
}
