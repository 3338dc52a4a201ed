package io.systole.console.pages;

import static io.systole.console.pages.Html.all;
import static io.systole.console.pages.Html.tag;

import io.systole.admin.AdminException;
import io.systole.admin.pictures.StateColor;
import io.systole.admin.status.AgentTrace;
import java.util.Optional;

/** The page that waits until a resource's agent runs next, and shows that run's commands. */
final class AgentTracePage {
  private AgentTracePage() {}

  static Page page(PageRequest visit) throws AdminException {
    String id = visit.request().segment("id");
    return Page.fixed("Trace of " + id, content(visit, id));
  }

  private static Html content(PageRequest visit, String id) throws AdminException {
    Html buttons =
        all(
            Widgets.button(Links.trace(id), "Trace the next call"),
            Widgets.button(Links.service(id), "Back to " + id));
    AgentTrace trace;
    try {
      trace = visit.request().trace(id, Optional.empty(), 1);
    } catch (AdminException e) {
      if (e.kind() != AdminException.Kind.UNAVAILABLE) {
        throw e;
      }
      return Widgets.answer(
          StateColor.WARNING, Widgets.sentence(e.getMessage()), e.remedy(), buttons);
    }
    return all(
        Widgets.answer(
            trace.calls().isEmpty() ? StateColor.WARNING : StateColor.NEUTRAL,
            trace.calls().isEmpty()
                ? "No call of " + id + " has ended in time."
                : "This is the next call of " + id + ", without secrets.",
            String.join(". ", trace.untraced()),
            buttons),
        trace.calls().stream()
            .map(call ->
                Widgets.card(
                    call.heading(),
                    Widgets.scroll(call.heading(), tag("pre", String.join("\n", call.lines()))))));
  }
}
