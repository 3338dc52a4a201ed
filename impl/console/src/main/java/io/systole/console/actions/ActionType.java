package io.systole.console.actions;

import com.google.common.collect.ImmutableListMultimap;
import io.systole.admin.AdminException;
import io.systole.admin.catalog.ActionDescription;
import io.systole.admin.catalog.ActionField;
import io.systole.admin.catalog.ActionValues;
import io.systole.admin.catalog.ControlActions;
import io.systole.admin.change.Changes;
import io.systole.admin.change.Outcome;
import io.systole.admin.change.Preview;
import io.systole.admin.file.CommandFile;
import io.systole.cib.SecretNames;
import io.systole.cib.SecretRule;
import io.systole.console.http.Fields;
import io.systole.console.web.Request;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.logging.Logger;

/** Previews and applies one described action for the user of a request. */
public final class ActionType {

  /** The field that carries {@link Preview#basis} from a preview to its application. */
  public static final String BASIS = "basis";

  /** The field in which a person repeats the name of the node that is to be fenced. */
  public static final String CONFIRM = "confirm";

  private static final Logger LOG = Logger.getLogger(ActionType.class.getName());

  /** The effect that an action would have, and its equal command line. */
  public record Previewed(String command, Preview preview) {}

  /** An action that was applied, with its warnings. */
  public record Applied(String command, List<String> notices) {}

  private final ActionDescription<?> described;

  ActionType(ActionDescription<?> described) {
    this.described = described;
  }

  public String name() {
    return described.name();
  }

  public String summary() {
    return described.summary();
  }

  public List<ActionField> fields() {
    return described.fields();
  }

  /** Whether the client has to send the node's name in the field {@link #CONFIRM}. */
  public boolean needsConfirmation() {
    return described.equals(ControlActions.FENCE);
  }

  /** Changes nothing. It fails if the cluster would refuse the change. */
  public Previewed preview(Request request, Fields fields) throws AdminException {
    ActionValues values = read(request, fields);
    if (described.words(values).stream()
            .anyMatch(word -> !SecretRule.STANDARD.word(word).equals(word))
        && request.isReadOnly()) {
      throw new AdminException(
          AdminException.Kind.NOT_ALLOWED,
          "a read-only token may not preview a secret",
          "An empty difference would confirm the value.");
    }
    // The usual basis is a digest with the secrets. This one is read first, so it is not too new.
    Optional<String> open =
        request.isReadOnly()
            ? Optional.of(Preview.basisWithoutSecrets(request.session().cib().query("")))
            : Optional.empty();
    Preview preview =
        Changes.preview(request.session(), described.maker().make(values), Instant.now())
            .preview()
            .orElseThrow();
    return new Previewed(
        command(values),
        new Preview(
            preview.difference(),
            preview.plan(),
            open.orElse(preview.basis()),
            preview.steps(),
            preview.notes()));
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
    ActionValues given = read(request, values);
    if (needsConfirmation() && !values.optional(CONFIRM).equals(values.optional("node"))) {
      throw new AdminException(
          AdminException.Kind.UNSAFE,
          "the name of the node was not confirmed",
          "Nothing was changed. Repeat it in the field '" + CONFIRM + "'.");
    }
    String basis = values.required(BASIS);
    String command = command(given);
    LOG.info(request.user() + " requests: " + command.replaceAll("\\p{Cntrl}", " "));
    var _ = Changes.applyAsPreviewed(request.session(), described.maker().make(given), basis);
    return new Applied(command, request.notices());
  }

  private String command(ActionValues values) {
    return CommandFile.line(
        described.words(values).stream().map(SecretRule.STANDARD::word).toList());
  }

  private ActionValues read(Request request, Fields fields) throws AdminException {
    ImmutableListMultimap.Builder<ActionField, String> given = ImmutableListMultimap.builder();
    for (ActionField field : fields()) {
      for (String value : values(field, fields)) {
        if (!field.accepts(value)) {
          throw AdminException.noSuch(field.name(), value, field.choices());
        }
        if (value.endsWith("=" + SecretNames.HIDDEN)) {
          throw AdminException.usage(
              "the field '" + field.name() + "' has the placeholder of a secret",
              "Give the value, or leave the field out.");
        }
        given.put(field, value);
      }
    }
    return new ActionValues(
        request.session(),
        given.build(),
        Outcome.DEFAULT_LIMIT,
        request.session().caller().notices());
  }

  private static List<String> values(ActionField field, Fields fields) throws AdminException {
    String name = field.name();
    return switch (field.shape()) {
      case REQUIRED -> List.of(fields.required(name));
      case OPTIONAL -> fields.optional(name).stream().toList();
      case FLAG -> fields.flag(name) ? List.of("true") : List.of();
      case LIST -> fields.all(name);
      case PAIRS, NEW_PAIRS ->
          fields.pairs(name).entrySet().stream()
              .filter(one -> field.shape() == ActionField.Shape.PAIRS || !one.getValue().isEmpty())
              .map(one -> one.getKey() + "=" + one.getValue())
              .toList();
    };
  }
}
