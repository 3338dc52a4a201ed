package io.systole.tools.cib;

import io.systole.tools.ClusterClient;
import io.systole.tools.Context;
import io.systole.tools.ToolException;
import io.systole.tools.resource.ChangeWarnings;
import io.systole.tools.resource.MaintenanceEnd;
import io.systole.xml.Element;
import java.util.Optional;

/**
 * The CIB of the running cluster.
 *
 * @param user whose rights count unless a request names one; empty for those of this process
 */
record LiveCib(ClusterClient cluster, String user, Context context) implements CibAccess {

  @Override
  public Element query(Element query) throws ToolException {
    return cluster.query(byUser(query));
  }

  @Override
  public Element change(Element change) throws ToolException {
    boolean advice = context.takesAdvice();
    if (change.has("dry-run") || !(advice || MaintenanceEnd.isPossible(change))) {
      return cluster.change(byUser(change));
    }
    Element before = query("");
    Element changed = cluster.change(byUser(change));
    Element after = query("");
    if (advice) {
      ChangeWarnings.print(context, before, after);
    }
    warnOfPlan(before, after);
    return changed;
  }

  @Override
  public void modify(String section, Element fragment) throws ToolException {
    if (!user.isEmpty()) {
      CibAccess.super.modify(section, fragment);
    } else if (MaintenanceEnd.isPossible(fragment)) {
      Element before = query("");
      Element _ = cluster.modify(section, fragment);
      warnOfPlan(before, query(""));
    } else {
      Element _ = cluster.modify(section, fragment);
    }
  }

  private void warnOfPlan(Element before, Element after) {
    MaintenanceEnd.warning(before, after).forEach(context.terminal().err()::println);
  }

  @Override
  public void setTransient(String node, String name, Optional<String> value) throws ToolException {
    if (!user.isEmpty()) {
      // The attribute manager knows only the user of this process.
      Element edit =
          CibFragments.transientAttribute(
              cluster.query(""), node, name, value.or(() -> Optional.of("")));
      Element _ = change(Element.of("change", "dry-run", "true").plus(edit));
    }
    if (value.isPresent()) {
      cluster.setAttribute(node, name, value.get());
    } else {
      cluster.clearAttribute(node, name);
    }
  }

  private Element byUser(Element request) {
    return user.isEmpty() || request.has("user") ? request : request.with("user", user);
  }
}
