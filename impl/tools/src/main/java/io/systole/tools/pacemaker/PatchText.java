package io.systole.tools.pacemaker;

import io.systole.cib.PatchChange;
import io.systole.cib.Patchset;
import java.util.ArrayList;
import java.util.List;

/** A patchset for people, as Pacemaker prints it. */
final class PatchText {

  private PatchText() {}

  static List<String> lines(Patchset patchset) {
    List<String> lines = new ArrayList<>();
    lines.add("Diff: --- " + patchset.source() + " 2");
    lines.add("Diff: +++ " + patchset.target() + " (no digest)");
    for (PatchChange change : patchset.changes()) {
      switch (change) {
        case PatchChange.Delete delete -> lines.add("-- " + delete.path());
        case PatchChange.Move move ->
            lines.add("+~ " + move.path() + " moved to offset " + move.position());
        case PatchChange.Create create -> created(create, lines);
        case PatchChange.Modify modify -> modified(modify, lines);
      }
    }
    return lines;
  }

  private static void created(PatchChange.Create create, List<String> lines) {
    String margin = create.path() + ":  ";
    for (String line : Documents.text(create.element()).lines().toList()) {
      lines.add("++ " + margin + line);
      margin = " ".repeat(margin.length());
    }
  }

  private static void modified(PatchChange.Modify modify, List<String> lines) {
    List<String> set = new ArrayList<>();
    List<String> unset = new ArrayList<>();
    modify
        .attributes()
        .forEach((name, value) ->
            value.ifPresentOrElse(
                text -> set.add("@" + name + "=" + text), () -> unset.add("@" + name)));
    if (!set.isEmpty()) {
      lines.add("+  " + modify.path() + ":  " + String.join(", ", set));
    }
    if (!unset.isEmpty()) {
      lines.add("-- " + modify.path() + ":  " + String.join(", ", unset));
    }
  }
}
