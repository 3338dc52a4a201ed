package io.systole.admin.file;

import com.google.common.collect.Iterables;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.InputFiles;
import io.systole.admin.agents.AgentCatalog;
import io.systole.admin.change.ActionWorkingCopy;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.edits.AddObjectsFromFile;
import io.systole.admin.edits.ConfigurationEdit;
import io.systole.admin.edits.Draft;
import io.systole.cib.configuration.ConfigurationFile;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import io.systole.xml.XmlLimits;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The content of a file for {@code apply}: XML, or commands. */
@FunctionalInterface
public interface WantedConfiguration {

  /**
   * The CIB that the file describes. If the file has commands, the nodes and the schema version
   * come from {@code target}.
   */
  Element on(ActionWorkingCopy target) throws AdminException;

  @FunctionalInterface
  interface Parser {
    ConfigurationEdit edit(List<String> words) throws AdminException;
  }

  /** Reads a file, or standard input where its name is {@code -}. */
  static WantedConfiguration read(String file, Parser parser) throws AdminException {
    return read(file, parser, false);
  }

  /** Reads a file whose objects are added to the present configuration. */
  static WantedConfiguration readAddition(String file, Parser parser) throws AdminException {
    return read(file, parser, true);
  }

  private static WantedConfiguration read(String file, Parser parser, boolean adds)
      throws AdminException {
    byte[] bytes = InputFiles.bytes(file);
    String name = file.equals("-") ? "standard input" : file;
    if (bytes.length > XmlLimits.FILE.maxBytes()) {
      throw new AdminException(
          Kind.DATA,
          name + " has more than " + (XmlLimits.FILE.maxBytes() >> 20) + " MiB",
          "Name a configuration.");
    }
    // Byte order marks and the zero bytes of UTF-16 may precede the first character.
    String start = new String(bytes, 0, Math.min(bytes.length, 4096), StandardCharsets.ISO_8859_1);
    try {
      if (!start.matches("(?s)[\\s\\x00\\x80-\\xff]*<.*")) {
        return ofCommands(InputFiles.text(bytes), parser, adds);
      }
      WantedConfiguration xml = ofXml(Xml.parse(bytes, XmlLimits.FILE));
      return adds ? target -> added(target, xml.on(target)) : xml;
    } catch (XmlException e) {
      throw new AdminException(Kind.DATA, name + ": " + e.getMessage(), "Nothing was changed.");
    } catch (AdminException e) {
      throw new AdminException(e.kind(), name + ": " + e.getMessage(), e.remedy());
    }
  }

  static WantedConfiguration ofXml(Element document) throws AdminException {
    Element cib = document.is("configuration") ? Element.of("cib").plus(document) : document;
    Element configuration =
        Optional.of(cib)
            .filter(root -> root.is("cib"))
            .flatMap(root -> root.child("configuration"))
            .orElseThrow(() ->
                new AdminException(
                    Kind.DATA,
                    "<" + document.name() + "> is no whole configuration",
                    "Give a file like that of 'systole export'. For a part, use 'systole cib"
                        + " modify'."));
    Set<String> seen = new HashSet<>();
    for (Element section : configuration.children()) {
      if (!ConfigurationFile.SECTIONS.contains(section.name())) {
        throw AdminException.noSuch("section", section.name(), ConfigurationFile.SECTIONS);
      }
      for (Element part : Iterables.concat(List.of(section), section.children())) {
        if (!seen.add(ConfigurationFile.key(part)) && (part.equals(section) || part.has("id"))) {
          throw new AdminException(
              Kind.DATA,
              "line " + part.line() + ": " + ConfigurationFile.key(part).strip() + " appears twice",
              "Remove one.");
        }
      }
    }
    return _ -> cib;
  }

  private static Element added(ActionWorkingCopy target, Element cib) throws AdminException {
    List<ConfigurationEdit> edits = ConfigurationAsCommands.editsOf(cib);
    AddObjectsFromFile addition = new AddObjectsFromFile(target.cib(), edits);
    Draft draft = addition.draft(target.session().agentCatalog());
    for (ConfigurationEdit edit : edits) {
      edit.edit(draft);
    }
    return addition.result(draft);
  }

  private static WantedConfiguration ofCommands(String text, Parser parser, boolean adds)
      throws AdminException {
    Map<CommandFile.Line, ConfigurationEdit> edits = new LinkedHashMap<>();
    List<CommandFile.Line> lines = CommandFile.parse(text);
    // A truncated or mistaken file must not delete everything.
    if (lines.isEmpty()) {
      throw empty();
    }
    boolean mayBeCut = text.startsWith("#!/bin/sh") && !text.endsWith("\n");
    for (CommandFile.Line line : lines) {
      List<String> words = line.words();
      try {
        if (!words.equals(List.of("set", "-e"))) {
          edits.put(
              line,
              parser.edit(words.subList(words.getFirst().equals("systole") ? 1 : 0, words.size())));
        }
      } catch (AdminException e) {
        throw onLine(line, strays(line, lines) ? asContinuation(e) : e);
      }
    }
    return target -> {
      if (edits.isEmpty() && !CibFragments.resourceIds(target.cib()).isEmpty()) {
        throw empty();
      }
      if (mayBeCut) {
        target.note("the last line has no end, so this export may be cut off");
      }
      AgentCatalog agents = target.session().agentCatalog();
      AddObjectsFromFile addition = new AddObjectsFromFile(target.cib(), edits.values());
      Draft draft =
          adds ? addition.draft(agents) : Draft.forReplay(target.cib(), Optional.of(agents));
      for (Map.Entry<CommandFile.Line, ConfigurationEdit> edit : edits.entrySet()) {
        try {
          edit.getValue().edit(draft);
        } catch (AdminException e) {
          throw onLine(edit.getKey(), e);
        }
      }
      return (adds ? addition.result(draft) : draft.cib()).with("epoch", "0");
    };
  }

  private static boolean strays(CommandFile.Line line, List<CommandFile.Line> all) {
    return !line.words().getFirst().equals("systole")
        && all.stream().anyMatch(one -> one.words().getFirst().equals("systole"));
  }

  private static AdminException asContinuation(AdminException cause) {
    return new AdminException(
        cause.kind(),
        String.valueOf(cause.getMessage()),
        cause.remedy() + "\n  If it continues a command, end the line before it with \\.");
  }

  private static AdminException onLine(CommandFile.Line line, AdminException cause) {
    int number = line.numberFor(String.valueOf(cause.getMessage()));
    return new AdminException(
        cause.kind(), "line " + number + ": " + cause.getMessage(), cause.remedy());
  }

  private static AdminException empty() {
    return new AdminException(
        Kind.DATA,
        "there is neither XML nor a command",
        "To empty a cluster, apply <configuration/>.");
  }
}
