package io.systole.console.pages;

import static io.systole.console.pages.Html.all;
import static io.systole.console.pages.Html.attr;
import static io.systole.console.pages.Html.flag;
import static io.systole.console.pages.Html.tag;
import static io.systole.console.pages.Html.when;

import io.systole.admin.AdminException;
import io.systole.admin.pictures.StateColor;
import io.systole.console.actions.ActionType;
import io.systole.console.actions.Actions;
import io.systole.console.actions.ActionsToPreview;
import io.systole.console.web.PendingEdits;
import io.systole.console.web.Request;
import io.systole.console.web.RequestedEdit;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The page that lists the edits that a user has gathered, and applies them as one change. */
final class PendingEditsPage {
  static final String PATH = "/collected";
  private static final String DISCARD = "discard";
  private static final String REMOVE = "remove-";

  private final PageRequest visit;
  private final Request request;
  private final ChangeCards cards;

  PendingEditsPage(PageRequest visit) {
    this.visit = visit;
    request = visit.request();
    cards = new ChangeCards(visit);
  }

  Page page() {
    List<RequestedEdit> edits = request.collected();
    if (!request.incoming().method().equals("POST")) {
      return shown(Html.NONE);
    }
    try {
      if (!cards.digest(edits).equals(visit.value(ChangeCards.PREVIEWED))) {
        throw PendingEdits.changedElsewhere();
      }
      if (cards.pressed(ChangeCards.APPLY)) {
        ActionType.Applied applied =
            ActionsToPreview.of(request, edits)
                .apply(request, visit.fields().required(ActionType.BASIS));
        request.site().collected().applied(request, edits);
        return cards.applied(applied);
      }
      request
          .site()
          .collected()
          .replace(
              request,
              edits,
              IntStream.range(0, edits.size())
                  .filter(at -> !cards.pressed(DISCARD) && !cards.pressed(REMOVE + at))
                  .mapToObj(edits::get)
                  .toList());
      return shown(Html.NONE);
    } catch (AdminException e) {
      return shown(cards.refusal(e));
    }
  }

  /** The reminder on every page that the user has gathered edits but not applied them. */
  static Html reminder(Request request) {
    int edits = request.collected().size();
    return when(
        edits > 0,
        tag(
            "a.state.tone-warning",
            attr("id", "collected"),
            attr("href", PATH),
            Widgets.count(edits, "collected edit"),
            ", not applied"));
  }

  Page shown(Html notice) {
    List<RequestedEdit> edits = request.collected();
    Html further =
        all(
            Widgets.button(Links.action("create-resource"), "Create resource"),
            Stream.of("location", "colocation", "order")
                .map(kind ->
                    Widgets.button(Links.action("add-constraint", "type", kind), "Add ", kind)),
            Widgets.button("/configuration", "Other edits"));
    return Page.fixed(
        "Collected edits",
        all(
            Widgets.answer(
                StateColor.NEUTRAL,
                edits.isEmpty()
                    ? "No edit is collected."
                    : Widgets.count(edits.size(), "edit")
                        + (edits.size() == 1 ? " is" : " are")
                        + " collected.",
                edits.isEmpty()
                    ? "The preview of an edit has a button to collect it."
                    : "They become one change: the cluster takes all or none.",
                further),
            tag(
                "form.steps",
                attr("id", "edits"),
                attr("action", PATH),
                attr("method", "post"),
                flag("data-in-place", true),
                attr("data-address", PATH),
                FormControls.hidden(Request.CSRF, request.csrf()),
                FormControls.hidden(ChangeCards.PREVIEWED, cards.digest(edits)),
                tag(
                    "div.steps",
                    attr("id", "outcome"),
                    attr("tabindex", -1),
                    notice,
                    edits.isEmpty() ? Html.NONE : all(list(edits), preview(edits))))));
  }

  private Html list(List<RequestedEdit> edits) {
    return Widgets.card(
        "Edits",
        Widgets.rows(
            IntStream.range(0, edits.size()).boxed().toList(),
            "",
            at ->
                all(
                    tag(
                        "div",
                        tag("span.quiet", at + 1, ". "),
                        tag("code", command(edits.get(at)))),
                    tag(
                        "button",
                        attr("name", ChangeCards.STEP),
                        attr("value", REMOVE + at),
                        attr("aria-label", "Remove edit " + (at + 1)),
                        "Remove"))));
  }

  /** The command line of an edit, or just the action's name if its values are invalid. */
  private String command(RequestedEdit edit) {
    try {
      return Actions.named(edit.action()).propose(request, edit.fields()).command();
    } catch (AdminException e) {
      return edit.action();
    }
  }

  private Html preview(List<RequestedEdit> edits) {
    Html discard = ChangeCards.button("button", DISCARD, "Discard all");
    try {
      return all(
          cards.preview(ActionsToPreview.of(request, edits).preview(request)),
          cards.apply("button.primary", discard));
    } catch (AdminException e) {
      return all(cards.refusal(e), tag("div.buttons", discard));
    }
  }
}
