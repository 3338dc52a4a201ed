package io.systole.admin.actions;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.change.Action;
import io.systole.admin.change.ActionWorkingCopy;
import io.systole.admin.file.Apply;
import io.systole.admin.status.ConfigurationLog;
import io.systole.cib.CibVersion;
import io.systole.cib.configuration.ChangeUndo;
import io.systole.cib.configuration.PendingRevert;
import io.systole.cib.edit.CibEdit;
import io.systole.xml.Element;
import java.util.List;

/**
 * Restores an earlier configuration of the cluster, or undoes one change. The CIB gets a higher
 * version. The status and the settings written by programs such as agents are kept.
 *
 * @param number the number of an entry in this node's {@code systole cib log}
 * @param only true to undo just that entry's change and keep all other changes
 */
public record Revert(String number, boolean only) implements Action<Revert.Reverted> {

  /** The CIB version after the revert, and whether the configuration has changed. */
  public record Reverted(CibVersion version, boolean changed) {}

  @Override
  public Reverted perform(ActionWorkingCopy target) throws AdminException {
    Element now = target.cib();
    ConfigurationLog.Revision revision = ConfigurationLog.revision(target.session(), number);
    Element merged = Apply.merged(target, only ? without(revision, target) : revision.cib());
    Element then = only ? merged : revision.cib();
    Element configuration = merged.child("configuration").orElseThrow();
    then =
        then.withChildren(
            then.children().stream()
                .map(part -> part.is("configuration") ? configuration : part)
                .toList());
    target.tolerate(_ -> true);
    for (String part : List.of("admin_epoch", "epoch", "num_updates")) {
      then = then.with(part, now.attribute(part, "0"));
    }
    // A manual revert also cancels any automatic revert that is scheduled.
    CibVersion version =
        target.applyIfUnchanged(List.of(new CibEdit.Replace("", then), PendingRevert.removal()));
    return new Reverted(
        version, !Long.toString(version.epoch()).equals(now.attribute("epoch", "0")));
  }

  private Element without(ConfigurationLog.Revision change, ActionWorkingCopy target)
      throws AdminException {
    ConfigurationLog.Entry earlier =
        ConfigurationLog.of(target.session())
            .before(change.entry().number())
            .orElseThrow(() ->
                new AdminException(
                    Kind.NO_SUCH,
                    "the history of this node lacks the configuration before entry " + number,
                    "Nothing was changed. Try another node."));
    Element before =
        ConfigurationLog.revision(target.session(), Long.toString(earlier.number())).cib();
    ChangeUndo undo = ChangeUndo.of(before, change.cib(), target.cib());
    if (!undo.conflicts().isEmpty()) {
      throw new AdminException(
          Kind.UNSAFE,
          "a later change has altered " + String.join(", ", undo.conflicts()) + " again",
          "Nothing was changed. Take back the later change first. See: systole cib log");
    }
    return undo.cib();
  }

  @Override
  public Reverted executed(Reverted planned, CibVersion version) {
    return new Reverted(version, planned.changed());
  }
}
