package io.systole.console.actions;

import io.systole.admin.AdminException;
import io.systole.admin.actions.EditBatch;
import io.systole.admin.change.Action;
import io.systole.admin.change.Changes;
import io.systole.admin.change.Outcome;
import io.systole.admin.change.Preview;
import io.systole.admin.change.UnvalidatedAction;
import io.systole.console.web.Request;
import io.systole.console.web.RequestedEdit;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.logging.Logger;
import java.util.stream.Collectors;

/**
 * One or more actions with their values, ready for a preview.
 *
 * @param command the equivalent command lines, without secrets
 * @param hasSecret whether one of the values is a secret
 */
public record ActionsToPreview(Action<?> action, String command, boolean hasSecret) {
  private static final Logger LOG = Logger.getLogger(ActionsToPreview.class.getName());

  /** Combines several edits into one change. */
  public static ActionsToPreview of(Request request, List<RequestedEdit> edits)
      throws AdminException {
    List<ActionsToPreview> parts = new ArrayList<>();
    for (RequestedEdit edit : edits) {
      try {
        parts.add(Actions.named(edit.action()).propose(request, edit.fields()));
      } catch (AdminException e) {
        throw new AdminException(
            e.kind(), "edit " + (parts.size() + 1) + ": " + e.getMessage(), e.remedy());
      }
    }
    return new ActionsToPreview(
        new EditBatch(
            parts.stream().<Action<?>>map(ActionsToPreview::action).toList(),
            Outcome.DEFAULT_LIMIT),
        parts.stream().map(ActionsToPreview::command).collect(Collectors.joining("\n")),
        parts.stream().anyMatch(ActionsToPreview::hasSecret));
  }

  /** Shows the action's effect without applying it. Fails if the cluster would refuse it. */
  public ActionType.Previewed preview(Request request) throws AdminException {
    if (hasSecret && request.isReadOnly()) {
      throw new AdminException(
          AdminException.Kind.NOT_ALLOWED,
          "a read-only token may not preview a secret",
          "An empty difference would confirm the value.");
    }
    // The preview carries a digest of the configuration, which could help to guess a secret. So a
    // read-only token gets a digest that omits the secrets. Compute that digest before the preview,
    // so that it never describes a newer configuration than the user sees.
    Optional<String> open =
        request.isReadOnly()
            ? Optional.of(Preview.basisWithoutSecrets(request.session().cib().query("")))
            : Optional.empty();
    // For a read-only token, skip the agent's check of the values, because agents run as root.
    Action<?> previewed = request.isReadOnly() ? new UnvalidatedAction<>(action) : action;
    Preview preview =
        Changes.preview(request.session(), previewed, Instant.now()).preview().orElseThrow();
    return new ActionType.Previewed(
        command,
        new Preview(
            preview.difference(),
            preview.plan(),
            open.orElse(preview.basis()),
            preview.steps(),
            preview.notes(),
            preview.warnings()));
  }

  /** Applies the action, unless the configuration has changed since the preview. */
  public ActionType.Applied apply(Request request, String basis) throws AdminException {
    requireRightToApply(request);
    LOG.info(
        request.user()
            + " requests: "
            + command.replace("\nsystole ", "; systole ").replaceAll("\\p{Cntrl}", " "));
    var _ = Changes.applyAsPreviewed(request.session(), action, basis);
    return new ActionType.Applied(command, request.notices());
  }

  /** Fails if the token is read-only, or if the console shows a CIB file instead of a cluster. */
  public static void requireRightToApply(Request request) throws AdminException {
    request.requireRightToChange();
    if (request.site().cluster().file().isPresent()) {
      throw new AdminException(
          AdminException.Kind.NOT_ALLOWED,
          "this console shows a saved CIB and does not change it",
          "Run the command with the variable CIB_file.");
    }
  }
}
