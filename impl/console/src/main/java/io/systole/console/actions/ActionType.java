package io.systole.console.actions;

import com.google.common.collect.ImmutableListMultimap;
import io.systole.admin.AdminException;
import io.systole.admin.catalog.ActionArguments;
import io.systole.admin.catalog.ActionDescription;
import io.systole.admin.catalog.ActionField;
import io.systole.admin.catalog.ResourceAndNodeActions;
import io.systole.admin.change.Outcome;
import io.systole.admin.change.Preview;
import io.systole.admin.file.CommandFile;
import io.systole.cib.secrets.SecretNames;
import io.systole.console.http.RequestFields;
import io.systole.console.web.Request;
import java.util.List;

/** One kind of administrative action, such as a move. A user can preview it and apply it. */
public final class ActionType {

  /** The field in which a client returns the configuration digest from its preview. */
  public static final String BASIS = "basis";

  /** The field in which a person repeats the name of the node that is to be fenced. */
  public static final String CONFIRM = "confirm";

  /** The effect that an action would have, and the equivalent command line. */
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
    return described.equals(ResourceAndNodeActions.FENCE)
        || described.equals(ResourceAndNodeActions.FENCE_CONFIRM);
  }

  /** The name of the equivalent command, such as {@code resource move}. */
  public String command() {
    return described.command();
  }

  /** Builds the action from the values of the fields. */
  public ActionsToPreview propose(Request request, RequestFields fields) throws AdminException {
    ActionArguments values = read(request, fields);
    List<String> words = described.words(values);
    List<String> shown = described.shownWords(values);
    return new ActionsToPreview(
        described.maker().make(values), CommandFile.line(shown), !shown.equals(words));
  }

  /** Shows the action's effect without applying it. Fails if the cluster would refuse it. */
  public Previewed preview(Request request, RequestFields fields) throws AdminException {
    return propose(request, fields).preview(request);
  }

  /** Applies the action, unless the configuration has changed since the preview. */
  public Applied apply(Request request, RequestFields values) throws AdminException {
    ActionsToPreview.requireRightToApply(request);
    ActionsToPreview proposal = propose(request, values);
    if (needsConfirmation() && !values.optional(CONFIRM).equals(values.optional("node"))) {
      throw new AdminException(
          AdminException.Kind.UNSAFE,
          "the name of the node was not confirmed",
          "Nothing was changed. Repeat it in the field '" + CONFIRM + "'.");
    }
    return proposal.apply(request, values.required(BASIS));
  }

  private ActionArguments read(Request request, RequestFields fields) throws AdminException {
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
    return new ActionArguments(
        request.session(),
        given.build(),
        Outcome.DEFAULT_LIMIT,
        request.session().caller().notices());
  }

  private static List<String> values(ActionField field, RequestFields fields)
      throws AdminException {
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
