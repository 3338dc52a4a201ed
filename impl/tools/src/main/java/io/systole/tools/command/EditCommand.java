package io.systole.tools.command;

import io.systole.admin.AdminException;
import io.systole.admin.change.Action;
import io.systole.admin.edits.ConfigurationEdit;
import io.systole.cib.CibVersion;
import org.apache.commons.cli.CommandLine;

/** A command that edits the configuration. Files for {@code systole apply} can contain it. */
public interface EditCommand extends ClusterChangeCommand<CibVersion> {

  ConfigurationEdit edit(Context context, CommandLine line) throws AdminException;

  @Override
  default Action<CibVersion> action(Context context, CommandLine line) throws AdminException {
    return edit(context, line);
  }

  @Override
  default void print(Context context, CommandLine line, CibVersion version) throws AdminException {
    context.terminal().line("version " + version);
  }
}
