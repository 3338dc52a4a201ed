package io.systole.admin.actions;

import io.systole.admin.AdminException;
import io.systole.admin.change.Action;
import io.systole.admin.change.Target;
import io.systole.admin.file.Apply;
import io.systole.admin.status.ConfigurationLog;
import io.systole.cib.CibEdit;
import io.systole.cib.CibVersion;
import io.systole.cib.configuration.PendingRevert;
import io.systole.xml.Element;
import java.util.List;

/**
 * Goes back to a configuration of this node's history. The version rises, and the status and the
 * values of agents stay.
 */
public record Revert(String number) implements Action<Revert.Reverted> {

  /** The version afterwards, and whether it is a new one. */
  public record Reverted(CibVersion version, boolean changed) {}

  @Override
  public Reverted perform(Target target) throws AdminException {
    Element now = target.cib();
    Element then = ConfigurationLog.revision(target.session(), number).cib();
    Element configuration = Apply.merged(target, then).child("configuration").orElseThrow();
    then =
        then.withChildren(
            then.children().stream()
                .map(part -> part.is("configuration") ? configuration : part)
                .toList());
    target.tolerate(_ -> true);
    for (String part : List.of("admin_epoch", "epoch", "num_updates")) {
      then = then.with(part, now.attribute(part, "0"));
    }
    // Going back by hand settles a pending revert.
    CibVersion version =
        target.applyIfUnchanged(List.of(new CibEdit.Replace("", then), PendingRevert.removal()));
    return new Reverted(
        version, !Long.toString(version.epoch()).equals(now.attribute("epoch", "0")));
  }

  @Override
  public Reverted executed(Reverted planned, CibVersion version) {
    return new Reverted(version, planned.changed());
  }
}
