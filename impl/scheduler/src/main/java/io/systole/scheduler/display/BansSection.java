package io.systole.scheduler.display;

import com.google.common.collect.Lists;
import io.systole.scheduler.preferences.LocationScores;
import io.systole.scheduler.preferences.LocationScores.Entry;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;

/** Shows the negative location constraints, the last one first. */
final class BansSection {

  private final FilteredClusterState view;
  private final String prefix;

  BansSection(FilteredClusterState view, String prefix) {
    this.view = view;
    this.prefix = prefix;
  }

  boolean write(NestedListWriter out, boolean apart) {
    ListHiddenIfEmpty list = new ListHiddenIfEmpty(out, "Negative Location Constraints", apart);
    for (Entry ban : shown()) {
      list.entry()
          .item(
              ban.id()
                  + "\tprevents "
                  + ban.resource().id()
                  + " from running "
                  + (ban.promoted() ? "in Promoted role " : "")
                  + "on "
                  + view.name(ban.node()));
    }
    return list.end();
  }

  private List<Entry> shown() {
    return Lists.reverse(LocationScores.of(view.cluster())).stream()
        .filter(ban -> ban.score() < 0 && ban.id().startsWith(prefix))
        .filter(ban ->
            view.resources().names(ban.resource()) || view.resources().names(ban.resource().top()))
        .toList();
  }

  Optional<Element> xml() {
    List<Entry> shown = shown();
    return shown.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Element.of("bans").withChildren(shown.stream().map(BansSection::xml).toList()));
  }

  private static Element xml(Entry ban) {
    Element.Builder xml =
        Element.builder("ban")
            .attribute("id", ban.id())
            .attribute("resource", ban.resource().id())
            .attribute("node", ban.node().name())
            .attribute("weight", ban.score());
    ResourceXml.flag(xml, "promoted-only", ban.promoted());
    ResourceXml.flag(xml, "master_only", ban.promoted());
    return xml.build();
  }
}
