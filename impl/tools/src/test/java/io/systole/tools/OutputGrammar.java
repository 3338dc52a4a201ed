package io.systole.tools;

import io.systole.cib.schema.Grammar;
import io.systole.cib.schema.MessageGrammars;

/** The grammars of the output for {@code --output-as=xml}. */
public final class OutputGrammar {
  private OutputGrammar() {}

  /** The grammar of a program such as {@code crm_mon} or {@code systole-status}. */
  public static Grammar of(String program) {
    return MessageGrammars.shared().of("output/" + program + ".rnc").orElseThrow();
  }
}
