package io.systole.admin.shell;

import com.google.common.io.ByteSource;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Runs scripts on one machine. */
@FunctionalInterface
public interface ScriptRunner {
  record Result(int status, String out, String err) {}

  /** Runs a script by {@code sh -e} with this standard input. */
  Result run(String script, ByteSource input) throws AdminException;

  /** The output of a script; empty if the script has failed. */
  default Optional<String> ask(String script) throws AdminException {
    Result result = run(script, ByteSource.empty());
    return result.status() == 0 ? Optional.of(result.out().strip()) : Optional.empty();
  }

  /** The output of a script that has to succeed. */
  default String must(String script, ByteSource input) throws AdminException {
    Result result = run(script, input);
    if (result.status() != 0) {
      throw new AdminException(
          Kind.ERROR,
          this + ": a command ended with status " + result.status(),
          (result.out() + result.err()).strip());
    }
    return result.out();
  }

  default String must(String script) throws AdminException {
    return must(script, ByteSource.empty());
  }

  default Element document(String script) throws AdminException {
    return document(script, ByteSource.empty());
  }

  default Element document(String script, ByteSource input) throws AdminException {
    try {
      return Xml.parse(must(script, input));
    } catch (XmlException e) {
      throw new AdminException(
          Kind.DATA,
          this + " has answered no XML: " + e.getMessage(),
          "Install this version of Systole there.");
    }
  }

  /** Quotes any text as one word of a shell script. */
  static String quoted(String text) {
    return "'" + text.replace("'", "'\\''") + "'";
  }

  static ByteSource bytes(String text) {
    return ByteSource.wrap(text.getBytes(StandardCharsets.UTF_8));
  }
}
