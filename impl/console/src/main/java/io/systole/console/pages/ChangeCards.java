package io.systole.console.pages;

import static io.systole.console.pages.Html.all;
import static io.systole.console.pages.Html.attr;
import static io.systole.console.pages.Html.tag;
import static io.systole.console.pages.Html.when;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.systole.admin.AdminException;
import io.systole.admin.change.Preview;
import io.systole.admin.pictures.StateColor;
import io.systole.cib.secrets.SecretNames;
import io.systole.console.actions.ActionType;
import io.systole.console.http.RequestFields;
import io.systole.console.web.RequestedEdit;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Renders the preview, the refusal and the result of a change, without secrets. */
final class ChangeCards {
  /** The field that names the button that was pressed. */
  static final String STEP = "step";

  static final String APPLY = "apply";

  /** The form field with a digest of the previewed values. Apply refuses any other values. */
  static final String PREVIEWED = "previewed";

  /**
   * The HMAC key for digests of edits. Edits can contain secrets. The key never leaves this
   * process, so nobody can test guesses of a secret against a digest.
   */
  private static final byte[] KEY = UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8);

  private final PageRequest visit;

  ChangeCards(PageRequest visit) {
    this.visit = visit;
  }

  boolean pressed(String step) {
    return visit.value(STEP).equals(step) && visit.request().incoming().method().equals("POST");
  }

  static Html button(String selector, String step, String text) {
    return tag(selector, attr("name", STEP), attr("value", step), text);
  }

  /** A digest of edits that reveals none of their values. */
  String digest(List<RequestedEdit> edits) {
    Hasher hasher = Hashing.hmacSha256(KEY).newHasher().putUnencodedChars(visit.request().csrf());
    edits.forEach(
        one -> hasher.putUnencodedChars(" " + one.action() + "?" + one.fields().encoded()));
    return hasher.hash().toString();
  }

  Html preview(ActionType.Previewed previewed) {
    Preview preview = previewed.preview();
    int interruptions = preview.plan().interruptions().size();
    return all(
        warnings(visit.request().notices()),
        warnings(preview.warnings()),
        warnings(preview.notes()),
        when(
            !preview.steps().isEmpty(),
            Widgets.card("Steps", Widgets.rows(preview.steps(), "", step -> tag("p", step)))),
        tag(
            "div.columns",
            Widgets.card("Difference", ConfigurationPage.difference(preview.difference())),
            Widgets.cardWith(
                "Plan",
                when(
                    interruptions > 0,
                    Widgets.state(
                        StateColor.WARNING, Widgets.count(interruptions, "interruption"))),
                StateLabels.steps(
                    preview.plan().caused(), "The change causes no step of the cluster."))),
        FormControls.hidden(ActionType.BASIS, preview.basis()));
  }

  static Html command(String command) {
    return Widgets.card(
        "The same on the command line",
        tag("div.body", tag("pre", attr("id", "command"), command)));
  }

  /**
   * A row with the Apply button and the {@code further} buttons. If the user may not apply the
   * change, the row shows the reason and has no Apply button.
   */
  Html apply(String selector, Html further) {
    String obstacle =
        !visit.isLive()
            ? "This console shows a saved CIB and does not change it."
            : visit.request().isReadOnly() ? LinkChecker.READ_ONLY : "";
    return tag(
        "div.buttons",
        attr("id", "apply"),
        when(obstacle.isEmpty(), button(selector, APPLY, "Apply")),
        further,
        tag(
            "span.quiet",
            obstacle.isEmpty()
                ? "It is applied only if nobody has changed the configuration meanwhile."
                : obstacle));
  }

  Html refusal(AdminException e) {
    return notice(
        StateColor.DOWN,
        e.getMessage(),
        e.kind() == AdminException.Kind.OLD
            ? "Nothing was changed. Check the new preview, and apply it again."
            : e.remedy());
  }

  Html notice(StateColor tone, String problem, String remedy) {
    return tag(
        "p.notice." + tone.styleClass(),
        attr("role", tone == StateColor.DOWN ? "alert" : "status"),
        tag("strong", Widgets.sentence(withoutSecrets(problem))),
        " ",
        withoutSecrets(remedy));
  }

  Page applied(ActionType.Applied applied) {
    return Page.fixed(
        "Applied",
        all(
            Widgets.answer(
                StateColor.GOOD,
                "The cluster has accepted the change.",
                "The overview shows its progress.",
                tag("a.button.primary", attr("href", "/"), "Overview")),
            tag(
                "div.steps",
                attr("id", "outcome"),
                attr("tabindex", -1),
                warnings(applied.notices()),
                command(applied.command()))));
  }

  private Html warnings(List<String> notices) {
    return all(
        notices.stream()
            .distinct()
            .map(text -> tag("p.notice.tone-warning", withoutSecrets(text))));
  }

  /** Hides the secrets that a message quotes from the CIB or from the user's input. */
  private String withoutSecrets(String text) {
    String shown = visit.now().redacted(text);
    RequestFields given =
        visit.request().collected().stream()
            .map(RequestedEdit::fields)
            .reduce(visit.fields(), RequestFields::plus);
    for (Map.Entry<String, String> field : given.values().entries()) {
      if (SecretNames.isSecret(field.getKey()) && !field.getValue().isEmpty()) {
        shown = shown.replace("'" + field.getValue() + "'", SecretNames.HIDDEN);
      }
    }
    return shown;
  }
}
