package io.systole.console.pages;

import io.systole.console.http.RequestFields;

/** The addresses of pages and actions. */
final class Links {
  private Links() {}

  static String service(String id) {
    return "/services/" + RequestFields.encode(configured(id));
  }

  static String trace(String id) {
    return "/trace/" + RequestFields.encode(configured(id));
  }

  static String node(String name) {
    return "/nodes/" + RequestFields.encode(name);
  }

  static String element(String id) {
    return with("/configuration", "element", id);
  }

  /** The URL of an action's form. {@code fields} alternates between names and values. */
  static String action(String name, String... fields) {
    return with("/actions/" + name, fields);
  }

  static String onResource(String action, String id) {
    return action(action, "resource", configured(id));
  }

  static String onNode(String action, String name) {
    return action(action, "node", name);
  }

  static String clusterMaintenance(boolean on) {
    return action(
        "set-options",
        "option.maintenance-mode",
        Boolean.toString(on),
        ActionPage.STEP,
        ActionPage.PREVIEW);
  }

  static String with(String path, String... fields) {
    return fields.length == 0 ? path : path + "?" + RequestFields.of(fields).encoded();
  }

  /** The id of a resource without the number of its clone instance. */
  static String configured(String id) {
    int colon = id.indexOf(':');
    return colon < 0 ? id : id.substring(0, colon);
  }
}
