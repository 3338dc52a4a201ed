package io.systole.daemons.remote;

import com.google.common.collect.ImmutableList;
import io.systole.xml.Element;
import java.util.Optional;

/** Translates a command of Pacemaker's tools into edits for Systole's CIB manager. */
final class PacemakerEditTranslator {

  private static final String SECTION = "section";
  private static final String XPATH = "xpath";

  private PacemakerEditTranslator() {}

  /** Returns empty if the command is no write, or lacks its data. */
  static Optional<ImmutableList<Element>> of(PacemakerCibCommand command) {
    Optional<Element> data = command.data();
    return switch (command.operation()) {
      case "cib_create" -> data.map(one -> ImmutableList.of(edit("create", command, one)));
      case "cib_replace" -> data.map(one -> ImmutableList.of(edit("replace", command, one)));
      case "cib_modify" -> data.map(one -> modify(command, one));
      case "cib_delete" ->
          command.isXpath()
              ? Optional.of(ImmutableList.of(deleteAt(command)))
              : data.map(one -> delete(command, one));
      case "cib_apply_diff", "cib_patch" ->
          data.map(diff -> ImmutableList.of(Element.of("patch").plus(diff)));
      case "cib_erase" -> Optional.of(ImmutableList.of(Element.of("erase")));
      case "cib_bump" -> Optional.of(ImmutableList.of(Element.of("bump")));
      case "cib_commit_transact" -> data.flatMap(PacemakerEditTranslator::transaction);
      default -> Optional.empty();
    };
  }

  private static Optional<ImmutableList<Element>> transaction(Element commands) {
    ImmutableList.Builder<Element> all = ImmutableList.builder();
    for (Element command : commands.children()) {
      Optional<ImmutableList<Element>> edits =
          PacemakerCibCommand.parse(command).flatMap(PacemakerEditTranslator::of);
      if (edits.isEmpty()) {
        return Optional.empty();
      }
      all.addAll(edits.get());
    }
    return Optional.of(all.build());
  }

  /**
   * Builds the edits for a modify command. Missing children are always created, but the element
   * itself only if the command allows that.
   */
  private static ImmutableList<Element> modify(PacemakerCibCommand command, Element data) {
    Element modify = edit("modify", command, data);
    if (command.isXpath()) {
      return ImmutableList.of(modify);
    }
    Element merge = modify.with("create", "true");
    if (command.canCreate()) {
      return ImmutableList.of(merge);
    }
    Element modified = modify.children().getFirst();
    Element bare =
        Element.builder(modified.name()).attribute("id", modified.attribute("id")).build();
    return ImmutableList.of(modify.withChildren(ImmutableList.of(bare)), merge);
  }

  private static Element deleteAt(PacemakerCibCommand command) {
    Element delete = Element.of("delete", XPATH, command.section());
    return command.allMatches() ? delete.with("all", "true") : delete;
  }

  /** Builds the deletions. {@code data} is the element to delete, or a section with several. */
  private static ImmutableList<Element> delete(PacemakerCibCommand command, Element data) {
    return (data.is(command.namedSection()) ? data.children() : ImmutableList.of(data))
        .stream()
            .map(pattern -> edit("delete", command, pattern))
            .collect(ImmutableList.toImmutableList());
  }

  /** Builds an edit. If a tool sends a whole CIB, only the named section is used. */
  private static Element edit(String name, PacemakerCibCommand command, Element data) {
    if (command.isXpath()) {
      return Element.of(name, XPATH, command.section()).plus(data);
    }
    String section = command.namedSection();
    Element meant =
        data.is("cib")
            ? data.descendants().filter(part -> part.is(section)).findFirst().orElse(data)
            : data;
    return Element.of(name, SECTION, section).plus(meant);
  }
}
