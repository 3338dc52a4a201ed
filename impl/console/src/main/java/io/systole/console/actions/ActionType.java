package io.systole.console.actions;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.change.Action;
import io.systole.admin.change.Changes;
import io.systole.admin.change.Preview;
import io.systole.admin.file.CommandFile;
import io.systole.cib.SecretNames;
import io.systole.console.http.Fields;
import io.systole.console.web.Request;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.logging.Logger;

/** One entry of {@link Actions}. */
public final class ActionType {

  /** The field that carries {@link Preview#basis} from a preview to its application. */
  public static final String BASIS = "basis";

  /** The field in which a person repeats the name of the node that is to be fenced. */
  public static final String CONFIRM = "confirm";

  private static final Logger LOG = Logger.getLogger(ActionType.class.getName());

  /** The forms of a field. */
  public enum Shape {
    REQUIRED,
    OPTIONAL,
    /** {@code true} or {@code false}. */
    FLAG,
    /** It may occur several times. */
    LIST,
    /** Fields {@code FIELD.NAME}. An empty value removes the setting. */
    PAIRS
  }

  /** A value that the action takes. */
  public record Field(String name, Shape shape) {}

  /** The effect that an action would have, and its equal command line. */
  public record Previewed(String command, Preview preview) {}

  /** An action that was applied, with its warnings. */
  public record Applied(String command, List<String> notices) {}

  /** Makes the action from its fields. */
  @FunctionalInterface
  interface Reader {
    Order read(Fields fields) throws AdminException;
  }

  private final String name;
  private final String summary;
  private final ImmutableList<Field> fields;
  private final Reader reader;

  /**
   * @param fields their names, each with the mark of its shape: none, ?, !, * or =
   */
  ActionType(String name, String summary, String fields, Reader reader) {
    this.name = name;
    this.summary = summary;
    this.fields =
        Splitter.on(' ')
            .splitToStream(fields)
            .map(ActionType::field)
            .collect(ImmutableList.toImmutableList());
    this.reader = reader;
  }

  public String name() {
    return name;
  }

  public String summary() {
    return summary;
  }

  public ImmutableList<Field> fields() {
    return fields;
  }

  /** The admin action, to be tried on a copy of the CIB. */
  public Action<?> onCopy(Fields values) throws AdminException {
    return read(values).previewed();
  }

  /** The equal command line, without secrets. */
  public String command(Fields values) throws AdminException {
    return CommandFile.line(read(values).words());
  }

  /** Changes nothing. It fails if the cluster would refuse the change. */
  public Previewed preview(Request request, Fields values) throws AdminException {
    return new Previewed(
        command(values),
        Changes.preview(request.session(), onCopy(values), Instant.now()).preview().orElseThrow());
  }

  /** Applies the action, unless the configuration differs from the field {@link #BASIS}. */
  public Applied apply(Request request, Fields values) throws AdminException {
    request.requireRightToChange();
    if (request.site().cluster().file().isPresent()) {
      throw new AdminException(
          AdminException.Kind.NOT_ALLOWED,
          "this console shows a saved CIB and does not change it",
          "Run the command with the variable CIB_file.");
    }
    Order order = read(values);
    if (fields.contains(new Field(CONFIRM, Shape.OPTIONAL))
        && !values.optional(CONFIRM).equals(values.optional("node"))) {
      throw new AdminException(
          AdminException.Kind.UNSAFE,
          "the name of the node was not confirmed",
          "Nothing was changed. Repeat it in the field '" + CONFIRM + "'.");
    }
    String basis = values.required(BASIS);
    String command = CommandFile.line(order.words());
    LOG.info(request.user() + " requests: " + command.replaceAll("\\p{Cntrl}", " "));
    var _ = Changes.applyAsPreviewed(request.session(), order.applied(), basis);
    return new Applied(command, request.notices());
  }

  private Order read(Fields values) throws AdminException {
    for (Map.Entry<String, String> entry : values.values().entries()) {
      if (entry.getValue().equals(SecretNames.HIDDEN)) {
        throw AdminException.usage(
            "the field '" + entry.getKey() + "' has the placeholder of a secret",
            "Give the value, or leave the field out.");
      }
    }
    return reader.read(values);
  }

  private static Field field(String marked) {
    Shape shape =
        switch (marked.charAt(marked.length() - 1)) {
          case '?' -> Shape.OPTIONAL;
          case '!' -> Shape.FLAG;
          case '*' -> Shape.LIST;
          case '=' -> Shape.PAIRS;
          default -> Shape.REQUIRED;
        };
    return new Field(
        shape == Shape.REQUIRED ? marked : marked.substring(0, marked.length() - 1), shape);
  }
}
