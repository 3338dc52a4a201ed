package io.systole.console.pages;

import static io.systole.console.pages.Html.attr;

import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import com.google.common.base.Suppliers;
import io.systole.admin.AdminException;
import io.systole.console.actions.Actions;
import io.systole.console.http.RequestFields;
import io.systole.scheduler.state.Resource;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Checks the links of a rendered page. A link to something that does not exist becomes text. A link
 * that the user may not follow is disabled, with the reason.
 */
final class LinkChecker {
  static final String READ_ONLY = "Your token may only read.";
  private static final String NO_RIGHT = "Your access lists do not allow this.";

  private final PageRequest visit;
  private final ClusterDataForPages now;
  private final Supplier<PermittedActions> offers;
  private final Supplier<Boolean> readsJournals;

  private LinkChecker(PageRequest visit) {
    this.visit = visit;
    now = visit.now();
    offers = Suppliers.memoize(() -> new PermittedActions(visit));
    readsJournals = Suppliers.memoize(() -> offers.get().readsJournals());
  }

  static Html checked(PageRequest visit, Html page) {
    return page.relinked(new LinkChecker(visit)::attributes);
  }

  private List<Html.Attribute> attributes(String address) {
    URI target = URI.create(address);
    List<String> path = Splitter.on('/').limit(3).splitToList(target.getPath());
    String name = path.getLast();
    try {
      RequestFields fields = RequestFields.parse(Strings.nullToEmpty(target.getRawQuery()));
      return switch (path.get(1)) {
        case "services" ->
            service(name)
                .map(id -> open(id.equals(name) ? address : Links.service(id)))
                .orElse(List.of());
        case "nodes" -> now.status().nodes().containsKey(name) ? open(address) : List.of();
        case "configuration" ->
            fields.optional("element").filter(id -> !now.isConfigured(id)).isPresent()
                ? List.of()
                : open(address);
        case "what-if", "resilience" -> now.isPartial() ? off(NO_RIGHT) : open(address);
        case "incidents" ->
            !visit.isLive()
                ? off("A saved CIB has no incidents.")
                : readsJournals.get() ? open(address) : off(NO_RIGHT);
        case "trace" -> trace(address);
        case "actions" ->
            visit.request().isReadOnly()
                ? off(READ_ONLY)
                : offers.get().allows(Actions.named(name), fields) ? open(address) : off(NO_RIGHT);
        default -> open(address);
      };
    } catch (AdminException e) {
      return off(Widgets.sentence(e.getMessage()));
    }
  }

  private List<Html.Attribute> trace(String address) {
    if (!visit.isLive()) {
      return off("A saved CIB runs no agents.");
    }
    if (visit.request().isReadOnly()) {
      return off(READ_ONLY);
    }
    return readsJournals.get() ? open(address) : off(NO_RIGHT);
  }

  /**
   * The id of the page that shows a resource. A resource that a bundle generates uses the bundle's
   * page. A guest's connection uses the page of the guest's virtual machine.
   */
  private Optional<String> service(String id) {
    return now.hasPage(id)
        ? Optional.of(id)
        : now.cluster().resources().stream()
            .filter(one -> one.configId().equals(id))
            .flatMap(one ->
                Stream.concat(Stream.of(one.outermost()), Stream.ofNullable(one.container())))
            .map(Resource::configId)
            .filter(now::hasPage)
            .findFirst();
  }

  private static List<Html.Attribute> open(String address) {
    return List.of(attr("href", address));
  }

  private static List<Html.Attribute> off(String reason) {
    return List.of(attr("role", "link"), attr("aria-disabled", true), attr("title", reason));
  }
}
