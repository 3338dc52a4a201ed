package io.systole.console.pages;

import static io.systole.console.pages.Html.all;
import static io.systole.console.pages.Html.attr;
import static io.systole.console.pages.Html.flag;
import static io.systole.console.pages.Html.tag;
import static io.systole.console.pages.Html.when;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.catalog.ActionField;
import io.systole.admin.change.Changes;
import io.systole.admin.pictures.StateColor;
import io.systole.console.actions.ActionType;
import io.systole.console.actions.Actions;
import io.systole.console.actions.ActionsToPreview;
import io.systole.console.http.RequestFields;
import io.systole.console.web.Request;
import io.systole.console.web.RequestedEdit;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The page of one action. It shows the action's form, then a preview (difference, plan and command
 * line), and finally the result. A user can also collect several edits to apply them together. The
 * form and the preview then assume that the earlier edits are applied.
 */
final class ActionPage {
  static final String STEP = ChangeCards.STEP;

  static final String PREVIEW = "preview";
  private static final String COLLECT = "collect";
  private static final String ALONE = "alone";

  private final PageRequest visit;
  private final Request request;
  private final ActionType type;
  private final ActionForm form;
  private final ChangeCards cards;
  private final List<RequestedEdit> collected;

  ActionPage(PageRequest visit) throws AdminException {
    this.visit = visit;
    request = visit.request();
    type = Actions.named(request.segment("name"));
    collected = request.collected();
    form = new ActionForm(afterCollected(), type);
    cards = new ChangeCards(visit);
  }

  Page page() throws AdminException {
    Html notice = Html.NONE;
    try {
      if (cards.pressed(ChangeCards.APPLY)) {
        return apply();
      }
      if (cards.pressed(COLLECT)) {
        return collect();
      }
    } catch (AdminException e) {
      notice = cards.refusal(e);
    }
    Html outcome = notice;
    if (!form.asks() || !visit.value(STEP).isEmpty()) {
      try {
        outcome = outcome(new RequestedEdit(type.name(), form.values()), notice);
      } catch (AdminException e) {
        outcome = cards.refusal(e);
      }
    }
    return Page.fixed(
        type.summary(),
        all(
            Widgets.answer(
                StateColor.NEUTRAL,
                type.summary() + subject().map(name -> ": " + name).orElse(""),
                "Nothing changes until you apply it.",
                Widgets.button(back(), "Cancel")),
            tag(
                "form.steps",
                attr("id", "action"),
                attr("action", "/actions/" + type.name()),
                form.lacksAgent()
                    ? List.of()
                    : List.of(
                        attr("method", "post"),
                        flag("data-in-place", true),
                        FormControls.hidden(Request.CSRF, request.csrf())),
                controls(),
                tag("div.steps", attr("id", "outcome"), attr("tabindex", -1), outcome))));
  }

  /**
   * Returns this request with the user's collected edits applied to a copy of the CIB. If the edits
   * fail, the request stays unchanged, and the preview shows the reason.
   */
  private PageRequest afterCollected() {
    try {
      return collected.isEmpty()
          ? visit
          : new PageRequest(
              request, visit.fields(), ClusterDataForPages.ofCopy(sum(collected)), visit.read());
    } catch (AdminException e) {
      return visit;
    }
  }

  private Element sum(List<RequestedEdit> edits) throws AdminException {
    return Changes.onCopy(request.session(), ActionsToPreview.of(request, edits).action());
  }

  private Html controls() throws AdminException {
    if (!form.asks() && type.fields().stream().allMatch(ActionField::isArgument)) {
      return form.controls();
    }
    Html button =
        form.lacksAgent()
            ? tag("button.primary", "Continue")
            : ChangeCards.button(form.asks() ? "button.primary" : "button", PREVIEW, "Preview");
    return tag(
        "div.card.body", attr("id", "controls"), form.controls(), tag("div.buttons", button));
  }

  private Optional<String> subject() {
    return Stream.of("resource", "node", "constraint", "type", "scope")
        .flatMap(name -> visit.fields().optional(name).stream())
        .findFirst();
  }

  /** The address of the page that offers the action. */
  private String back() {
    if (visit.now().status().resource(visit.value("resource")).isPresent()) {
      return Links.service(visit.value("resource"));
    }
    return visit.now().status().nodes().containsKey(visit.value("node"))
        ? Links.node(visit.value("node"))
        : "/configuration";
  }

  private Html outcome(RequestedEdit edit, Html notice) throws AdminException {
    Optional<AdminException> obstacle = obstacleToCollecting(edit);
    boolean collects = obstacle.isEmpty() && !request.csrf().isEmpty();
    boolean together =
        collects
            && !collected.isEmpty()
            && !List.of(ALONE, ChangeCards.APPLY).contains(visit.value(STEP));
    Html digest = FormControls.hidden(ChangeCards.PREVIEWED, cards.digest(List.of(edit)));
    Html collect =
        when(
            collects,
            collected.isEmpty()
                ? ChangeCards.button("button", COLLECT, "Collect with further edits")
                : ChangeCards.button(
                    together ? "button.primary" : "button", COLLECT, "Add to the collected edits"));
    Html buttons =
        together ? all(collect, ChangeCards.button("button", ALONE, "Preview it alone")) : collect;
    try {
      ActionType.Previewed previewed =
          (together
                  ? ActionsToPreview.of(request, with(edit))
                  : type.propose(request, edit.fields()))
              .preview(request);
      return all(
          notice,
          when(!collected.isEmpty(), scope(together, obstacle)),
          cards.preview(previewed),
          ChangeCards.command(previewed.command()),
          digest,
          together ? tag("div.buttons", attr("id", "apply"), buttons) : applyButton(buttons));
    } catch (AdminException e) {
      // An edit that makes the configuration invalid can still be added to the user's batch. Only
      // the whole batch has to be valid, and a later edit may repair the error.
      boolean mendable = e.kind() == AdminException.Kind.CONFIGURATION;
      return all(
          cards.refusal(collected.isEmpty() ? e : obstacle.orElse(e)),
          digest,
          when(
              collects && (mendable || together),
              tag(
                  "div.buttons",
                  mendable ? buttons : ChangeCards.button("button", ALONE, "Preview it alone"))));
    }
  }

  private Html scope(boolean together, Optional<AdminException> obstacle) {
    String edits = Widgets.count(collected.size(), "collected edit");
    return together
        ? cards.notice(StateColor.CHANGING, "This preview includes your " + edits, "")
        : cards.notice(
            StateColor.WARNING,
            "This preview leaves out your " + edits,
            obstacle
                .map(e -> "It cannot join them: " + Widgets.sentence(e.getMessage()))
                .orElse(""));
  }

  private Optional<AdminException> obstacleToCollecting(RequestedEdit edit) {
    try {
      Element _ = sum(with(edit));
      return Optional.empty();
    } catch (AdminException e) {
      return Optional.of(e);
    }
  }

  private List<RequestedEdit> with(RequestedEdit edit) {
    return ImmutableList.<RequestedEdit>builder().addAll(collected).add(edit).build();
  }

  private Html applyButton(Html further) {
    boolean fences = type.needsConfirmation();
    return all(
        when(
            fences && visit.isLive() && !request.isReadOnly(),
            FormControls.field(
                ActionType.CONFIRM,
                "Type " + visit.value("node") + " to confirm",
                type.name().equals("fence")
                    ? "The node loses its power at once. Its services are not stopped in order."
                    : "Do it only if you have seen that the node is without power.",
                tag("input", FormControls.named(ActionType.CONFIRM), attr("autocomplete", "off")))),
        new ActionArgumentsForm(visit, type).secret(),
        cards.apply(fences ? "button.primary.danger" : "button.primary", further));
  }

  private RequestedEdit previewed() throws AdminException {
    RequestedEdit edit = new RequestedEdit(type.name(), form.values());
    if (!cards.digest(List.of(edit)).equals(visit.value(ChangeCards.PREVIEWED))) {
      throw new AdminException(AdminException.Kind.OLD, "the form differs from its preview", "");
    }
    return edit;
  }

  private Page collect() throws AdminException {
    RequestedEdit edit = previewed();
    // A form that is sent twice adds its edit once.
    if (collected.isEmpty() || !collected.getLast().equals(edit)) {
      Element _ = sum(with(edit));
      request.site().collected().replace(request, collected, with(edit));
    }
    return new PendingEditsPage(visit).shown(Html.NONE);
  }

  private Page apply() throws AdminException {
    return cards.applied(
        type.apply(
            request,
            previewed()
                .fields()
                .plus(new ActionArgumentsForm(visit, type).typedSecret())
                .plus(
                    RequestFields.of(
                        ActionType.BASIS,
                        visit.value(ActionType.BASIS),
                        ActionType.CONFIRM,
                        visit.value(ActionType.CONFIRM)))));
  }
}
