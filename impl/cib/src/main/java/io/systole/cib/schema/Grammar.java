package io.systole.cib.schema;

import com.google.common.collect.ImmutableList;
import com.thaiopensource.util.PropertyMapBuilder;
import com.thaiopensource.validate.IncorrectSchemaException;
import com.thaiopensource.validate.Schema;
import com.thaiopensource.validate.ValidateProperty;
import com.thaiopensource.validate.Validator;
import com.thaiopensource.validate.prop.rng.RngProperty;
import com.thaiopensource.validate.rng.CompactSchemaReader;
import io.systole.cib.Finding;
import io.systole.xml.Element;
import java.io.IOException;
import org.xml.sax.ErrorHandler;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;

/** A compiled grammar. It is thread-safe, because each validation has its own state. */
public final class Grammar {

  /** The maximum number of findings reported for one document. */
  public static final int MAX_FINDINGS = 100;

  private final String name;
  private final Schema schema;

  private Grammar(String name, Schema schema) {
    this.name = name;
    this.schema = schema;
  }

  /**
   * Compiles a grammar.
   *
   * @param file the path among the schemas, such as {@code ipc/cib.rnc}
   * @param name the grammar's name in findings
   * @throws IllegalStateException if the file is missing or invalid: a defect of this build
   */
  static Grammar compile(String file, String name) {
    PropertyMapBuilder properties = new PropertyMapBuilder();
    StringBuilder faults = new StringBuilder();
    properties.put(ValidateProperty.RESOLVER, new SchemaFiles());
    properties.put(ValidateProperty.ERROR_HANDLER, new Faults(faults));
    try {
      InputSource source = new InputSource(SchemaFiles.address(file));
      Schema schema =
          CompactSchemaReader.getInstance().createSchema(source, properties.toPropertyMap());
      return new Grammar(name, schema);
    } catch (IncorrectSchemaException | SAXException | IOException e) {
      throw new IllegalStateException("the grammar " + file + " is wrong: " + faults, e);
    }
  }

  /** The same grammar as one document in the XML syntax of RELAX NG, for other programs. */
  public String inXmlSyntax() {
    return schema.getProperties().get(RngProperty.SIMPLIFIED_SCHEMA);
  }

  /**
   * Returns at most {@link #MAX_FINDINGS} violations of the grammar, in document order. References
   * to ids are not checked here, but by {@link CibSchemas}.
   */
  public ImmutableList<Finding> judge(Element document) {
    return judge(document, Integer.MAX_VALUE);
  }

  /**
   * Validates only the upper levels of a document, which saves time.
   *
   * @param depth the last level to validate; the root is level 1. The validator sees the elements
   *     of the last level as empty
   */
  public ImmutableList<Finding> judge(Element document, int depth) {
    PropertyMapBuilder properties = new PropertyMapBuilder();
    SaxEventEmitter events = new SaxEventEmitter(depth);
    GrammarFindings findings = new GrammarFindings(events, name);
    properties.put(ValidateProperty.ERROR_HANDLER, findings);
    Validator validator = schema.createValidator(properties.toPropertyMap());
    try {
      events.send(document, validator.getContentHandler());
    } catch (EnoughFindings e) {
      return findings.all();
    } catch (StackOverflowError e) {
      // The validator's regex recurses for each item, so a value with a long list overflows.
      return ImmutableList.<Finding>builder()
          .addAll(findings.all())
          .add(
              Finding.error(
                  events.path(), "one of its values is too long to be checked", "shorten it"))
          .build();
    } catch (SAXException e) {
      throw new IllegalStateException("the validator gave up without a finding", e);
    }
    return findings.all();
  }

  /** Stops the validator when the maximum number of findings is reached. */
  static final class EnoughFindings extends SAXException {

    private static final long serialVersionUID = 1L;

    EnoughFindings() {
      super("enough was found");
    }
  }

  private record Faults(StringBuilder told) implements ErrorHandler {

    @Override
    public void warning(SAXParseException e) {
      // A grammar with warnings is still usable.
    }

    @Override
    public void error(SAXParseException e) {
      told.append(e.getSystemId()).append(':').append(e.getLineNumber());
      told.append(": ").append(e.getMessage()).append("; ");
    }

    @Override
    public void fatalError(SAXParseException e) {
      error(e);
    }
  }
}
