package io.systole.scheduler.display;

import io.systole.scheduler.state.BundleReplica;
import io.systole.scheduler.state.Parameters;
import io.systole.scheduler.state.Resource;
import java.util.ArrayList;
import java.util.List;

/** Formats a bundle: one line per replica, or one line per part of each replica. */
final class BundleText {

  private final FilteredClusterState view;
  private final NestedListWriter out;
  private final PrimitiveText primitives;

  BundleText(FilteredClusterState view, NestedListWriter out, PrimitiveText primitives) {
    this.view = view;
    this.out = out;
    this.primitives = primitives;
  }

  boolean write(Resource bundle, ResourceFilter filter) {
    ListHiddenIfEmpty list = new ListHiddenIfEmpty(out, title(bundle), false);
    boolean whole = filter.names().has(bundle.id());
    for (int i = 0; i < bundle.replicas().size(); i++) {
      BundleReplica replica = bundle.replicas().get(i);
      if (view.isElsewhere(replica.container())) {
        continue;
      }
      List<Resource> parts =
          ResourceFilter.parts(replica).stream().filter(p -> !filter.hides(p, whole)).toList();
      if (view.has(DisplayOption.FULL) || (!whole && !parts.isEmpty())) {
        list.entry();
        if (bundle.replicas().size() > 1) {
          out.item("Replica[" + i + "]");
        }
        out.indent();
        parts.forEach(part -> out.item(primitives.line(part)));
        out.end();
      } else if (whole) {
        list.entry().item(replica(replica));
      }
    }
    return list.end();
  }

  private String title(Resource bundle) {
    List<String> flags = new ArrayList<>();
    if (bundle.replicasPerHost() > 1) {
      flags.add("unique");
    }
    ResourceText.addCondition(bundle, flags);
    return (bundle.replicas().size() > 1 ? "Container bundle set: " : "Container bundle: ")
        + bundle.id()
        + " ["
        + container(bundle).attribute("image", "")
        + "]"
        + PrimitiveText.inBrackets(view.description(bundle))
        + PrimitiveText.inBrackets(flags);
  }

  static io.systole.xml.Element container(Resource bundle) {
    return bundle.xml().children().stream()
        .filter(child -> child.has("image"))
        .findFirst()
        .orElse(bundle.xml());
  }

  /** Formats one container of a bundle as a line, with the node that runs the container. */
  private String replica(BundleReplica replica) {
    Resource named = replica.connection() == null ? replica.container() : replica.connection();
    Resource told = replica.instance() == null ? replica.container() : replica.instance();
    Resource address = replica.address();
    String at =
        address == null
            ? ""
            : " (" + Parameters.of(view.cluster(), address, null).getOrDefault("ip", "") + ")";
    return primitives.line(named.id() + at, told, PrimitiveText.node(replica.container()));
  }
}
