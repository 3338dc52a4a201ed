package io.systole.admin.listing;

import com.google.common.collect.ImmutableList;
import io.systole.admin.edits.CreateAlert;
import io.systole.cib.secrets.RedactedData;
import io.systole.xml.Element;

/** The alerts of a configuration. Their parameters are left out, since they may be secrets. */
public record AlertList(ImmutableList<Alert> alerts) {

  /** An alert. If {@code selected} is empty, it reports node, fencing and resource events. */
  public record Alert(
      String id, String path, ImmutableList<String> recipients, ImmutableList<String> selected) {}

  public static AlertList of(RedactedData<Element> cib) {
    return new AlertList(
        cib.get().at("configuration", "alerts").stream()
            .flatMap(all -> all.children().stream())
            .map(CreateAlert::of)
            .map(one -> new Alert(one.id(), one.path(), one.recipients(), one.selected()))
            .collect(ImmutableList.toImmutableList()));
  }
}
