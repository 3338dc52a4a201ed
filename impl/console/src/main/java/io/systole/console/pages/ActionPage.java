package io.systole.console.pages;

import static io.systole.console.pages.Html.all;
import static io.systole.console.pages.Html.attr;
import static io.systole.console.pages.Html.flag;
import static io.systole.console.pages.Html.tag;
import static io.systole.console.pages.Html.when;

import com.google.common.hash.Hashing;
import io.systole.admin.AdminException;
import io.systole.admin.catalog.ActionField;
import io.systole.admin.change.Preview;
import io.systole.admin.pictures.Tone;
import io.systole.cib.SecretNames;
import io.systole.console.actions.ActionType;
import io.systole.console.actions.Actions;
import io.systole.console.http.Fields;
import io.systole.console.web.Request;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** One action: its form, then its difference, plan and command line, and then its result. */
final class ActionPage {
  /** The field that names the button that was pressed. */
  static final String STEP = "step";

  static final String PREVIEW = "preview";
  private static final String APPLY = "apply";

  /** The field with a digest of the values of the preview. Only those values are applied. */
  private static final String PREVIEWED = "previewed";

  private final Visit visit;
  private final Request request;
  private final ActionType type;
  private final ActionForm form;

  ActionPage(Visit visit) throws AdminException {
    this.visit = visit;
    request = visit.request();
    type = Actions.named(request.segment("name"));
    form = new ActionForm(visit, type);
  }

  Page page() throws AdminException {
    Html notice = Html.NONE;
    if (visit.value(STEP).equals(APPLY) && request.incoming().method().equals("POST")) {
      try {
        return apply();
      } catch (AdminException e) {
        notice = refusal(e);
      }
    }
    Html preview = Html.NONE;
    if (!form.asks() || !visit.value(STEP).isEmpty()) {
      try {
        preview = preview(form.values());
      } catch (AdminException e) {
        notice = refusal(e);
      }
    }
    return Page.fixed(
        type.summary(),
        all(
            Parts.answer(
                Tone.NEUTRAL,
                type.summary() + subject().map(name -> ": " + name).orElse(""),
                "Nothing changes until you apply it.",
                Parts.button(back(), "Cancel")),
            tag(
                "form.steps",
                attr("id", "action"),
                attr("action", "/actions/" + type.name()),
                form.lacksAgent()
                    ? List.of()
                    : List.of(
                        attr("method", "post"),
                        flag("data-in-place", true),
                        Inputs.hidden(Request.CSRF, request.csrf())),
                controls(),
                tag("div.steps", attr("id", "outcome"), attr("tabindex", -1), notice, preview))));
  }

  private Html controls() throws AdminException {
    if (!form.asks() && type.fields().stream().allMatch(ActionField::isArgument)) {
      return form.controls();
    }
    Html button =
        form.lacksAgent()
            ? tag("button.primary", "Continue")
            : tag(
                form.asks() ? "button.primary" : "button",
                attr("name", STEP),
                attr("value", PREVIEW),
                "Preview");
    return tag(
        "div.card.body", attr("id", "controls"), form.controls(), tag("div.buttons", button));
  }

  private Optional<String> subject() {
    return Stream.of("resource", "node", "constraint", "type", "scope")
        .flatMap(name -> visit.fields().optional(name).stream())
        .findFirst();
  }

  /** The page from which the action is offered. */
  private String back() {
    if (visit.now().status().resource(visit.value("resource")).isPresent()) {
      return Links.service(visit.value("resource"));
    }
    return visit.value("node").isEmpty() ? "/configuration" : Links.node(visit.value("node"));
  }

  private Html refusal(AdminException e) {
    String remedy =
        e.kind() == AdminException.Kind.OLD
            ? "Nothing was changed. Check the new preview, and apply it again."
            : e.remedy();
    return tag(
        "p.notice.tone-down",
        attr("role", "alert"),
        tag("strong", Parts.sentence(withoutSecrets(e.getMessage()))),
        " ",
        withoutSecrets(remedy));
  }

  /** A message may quote a value of the configuration or of the form. */
  private String withoutSecrets(String text) {
    String shown = visit.now().redacted(text);
    for (Map.Entry<String, String> field : visit.fields().values().entries()) {
      if (SecretNames.isSecret(field.getKey()) && !field.getValue().isEmpty()) {
        shown = shown.replace("'" + field.getValue() + "'", SecretNames.HIDDEN);
      }
    }
    return shown;
  }

  private String digest(Fields values) {
    return Hashing.sha256().hashUnencodedChars(request.csrf() + values.encoded()).toString();
  }

  private Html preview(Fields values) throws AdminException {
    ActionType.Previewed previewed = type.preview(request, values);
    Preview preview = previewed.preview();
    int interruptions = preview.plan().interruptions().size();
    return all(
        warnings(request.notices()),
        warnings(preview.notes()),
        when(
            !preview.steps().isEmpty(),
            Parts.card("Steps", Parts.rows(preview.steps(), "", step -> tag("p", step)))),
        tag(
            "div.columns",
            Parts.card("Difference", ConfigurationPage.difference(preview.difference())),
            Parts.cardWith(
                "Plan",
                interruptions == 0
                    ? Html.NONE
                    : Parts.state(Tone.WARNING, Parts.count(interruptions, "interruption")),
                Words.steps(preview.plan().caused(), "The change causes no step of the cluster."))),
        Parts.card(
            "Equal command line",
            tag("div.body", tag("pre", attr("id", "command"), previewed.command()))),
        Inputs.hidden(ActionType.BASIS, preview.basis()),
        Inputs.hidden(PREVIEWED, digest(values)),
        visit.isLive()
            ? applyButton()
            : tag(
                "p.notice.tone-neutral", "This console shows a saved CIB and does not change it."));
  }

  private Html applyButton() {
    boolean fences = type.needsConfirmation();
    return all(
        when(
            fences,
            Inputs.field(
                ActionType.CONFIRM,
                "Type " + visit.value("node") + " to confirm",
                "The node loses its power at once. Its services are not stopped in order.",
                tag("input", Inputs.named(ActionType.CONFIRM), attr("autocomplete", "off")))),
        tag(
            "div.buttons",
            attr("id", "apply"),
            tag(
                fences ? "button.primary.danger" : "button.primary",
                attr("name", STEP),
                attr("value", APPLY),
                "Apply"),
            tag(
                "span.quiet",
                "It is applied only if nobody has changed the configuration meanwhile.")));
  }

  private Html warnings(List<String> notices) {
    return all(
        notices.stream()
            .distinct()
            .map(text -> tag("p.notice.tone-warning", withoutSecrets(text))));
  }

  private Page apply() throws AdminException {
    Fields values = form.values();
    if (!digest(values).equals(visit.value(PREVIEWED))) {
      throw new AdminException(AdminException.Kind.OLD, "the form differs from its preview", "");
    }
    ActionType.Applied applied =
        type.apply(
            request,
            values.plus(
                Fields.of(
                    ActionType.BASIS,
                    visit.value(ActionType.BASIS),
                    ActionType.CONFIRM,
                    visit.value(ActionType.CONFIRM))));
    return Page.fixed(
        "Applied",
        all(
            Parts.answer(
                Tone.GOOD,
                "The cluster has accepted the change.",
                "The overview shows its progress.",
                tag("a.button.primary", attr("href", "/"), "Overview")),
            tag(
                "div.steps",
                attr("id", "outcome"),
                attr("tabindex", -1),
                warnings(applied.notices()),
                Parts.card("Equal command line", tag("div.body", tag("pre", applied.command()))))));
  }
}
