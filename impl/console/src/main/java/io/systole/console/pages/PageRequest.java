package io.systole.console.pages;

import static io.systole.console.pages.Html.attr;
import static io.systole.console.pages.Html.tag;

import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import io.systole.console.http.RequestFields;
import io.systole.console.web.DisplayedCluster;
import io.systole.console.web.Request;
import java.time.Instant;
import java.util.List;

/**
 * One request for a page, with the facts about the cluster that the user may see.
 *
 * @param read the time at which the CIB was read
 */
record PageRequest(Request request, RequestFields fields, ClusterDataForPages now, Instant read) {
  static PageRequest of(Request request) throws AdminException {
    DisplayedCluster.View view = request.view();
    return new PageRequest(request, request.fields(), ClusterDataForPages.of(view), view.time());
  }

  Session session() {
    return request.session();
  }

  boolean isLive() {
    return request.site().cluster().file().isEmpty();
  }

  String value(String name) {
    return fields.optional(name).orElse("");
  }

  List<String> values(String name) {
    return fields.all(name);
  }

  /** A placeholder that the browser fills from {@code address}, if the cluster is live. */
  Html later(String address) {
    return isLive()
        ? tag("div", attr("data-part", address), Widgets.empty("Loading…"))
        : Widgets.empty("A saved CIB does not have this.");
  }
}
