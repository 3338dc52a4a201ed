package io.systole.tools.configuration;

import com.google.common.collect.ImmutableList;
import io.systole.admin.catalog.TicketAndTagActions;
import io.systole.admin.listing.TagList;
import io.systole.tools.command.CatalogEditCommand;
import io.systole.tools.command.Command;
import io.systole.tools.command.ListCommand;
import io.systole.tools.command.Usage;
import java.util.List;

/** {@code systole tag ...}: manages tags, which are named sets of resources. */
public final class TagCommands {

  private TagCommands() {}

  public static ImmutableList<Command> all() {
    return ImmutableList.of(
        new CatalogEditCommand(
            TicketAndTagActions.SET_TAG,
            usage ->
                usage
                    .description(
                        "A constraint that names the tag applies to each of its"
                            + " resources. An existing tag gets exactly these members.")
                    .example("shop web db", "lets constraints say shop for web and db")),
        new CatalogEditCommand(
            TicketAndTagActions.DELETE_TAG,
            usage ->
                usage
                    .description(
                        "Its resources stay. It is refused while a constraint names the tag.")
                    .example("shop", "removes the tag shop")),
        new ListCommand<>(
            new Usage("tag list", "", "List the tags")
                .example("", "prints each tag with its members"),
            TagList.class,
            session -> TagList.of(session.cib().query("")),
            list ->
                list.tags().stream()
                    .map(tag -> List.of(tag.id(), String.join(" ", tag.members())))));
  }
}
