package io.systole.tools.command;

import io.systole.admin.AdminException;
import io.systole.admin.catalog.ActionDescription;
import io.systole.admin.edits.ConfigurationEdit;
import io.systole.admin.edits.UpdateResource;
import java.util.function.UnaryOperator;
import org.apache.commons.cli.CommandLine;

/** A command for an edit that {@code admin.catalog} describes. It has no output of its own. */
public record CatalogEditCommand(
    ActionDescription<? extends ConfigurationEdit> described, UnaryOperator<Usage> help)
    implements EditCommand {
  @Override
  public Usage usage() {
    return help.apply(ActionSyntax.usage(described));
  }

  @Override
  public ConfigurationEdit edit(Context context, CommandLine line) throws AdminException {
    ConfigurationEdit edit = ActionSyntax.action(described, context, line);
    // A program may send an empty update, but from a person it is a mistake.
    if (edit instanceof UpdateResource update && update.isEmpty()) {
      throw AdminException.usage("there is nothing to change", "Give a setting or an operation.");
    }
    return edit;
  }
}
