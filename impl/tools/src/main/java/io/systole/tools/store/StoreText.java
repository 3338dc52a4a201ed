package io.systole.tools.store;

import com.google.common.base.Strings;
import io.systole.admin.store.ByteSizeFormat;
import io.systole.admin.store.StoreStatus;
import io.systole.admin.store.StoreUsage;
import io.systole.kernel.PlainText;
import io.systole.tools.command.Terminal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Formats the status of the store as text. */
public record StoreText(Terminal terminal) {
  private static final int NAME_WIDTH = 24;

  /** Formats a summary, the reason if the store is not serving, the replicas and the warnings. */
  public List<String> lines(StoreStatus status) {
    StoreStatus.Contents copy = status.contents();
    List<String> lines = new ArrayList<>();
    lines.add(
        terminal.bold("Store")
            + ": "
            + (status.waiting().isEmpty() ? terminal.good("serves") : terminal.bad("WAITS"))
            + String.format(
                Locale.ROOT,
                ", revision %d, %d keys, %s of %s",
                copy.revision(),
                copy.keys(),
                ByteSizeFormat.text(copy.bytes()),
                ByteSizeFormat.text(copy.maxBytes())));
    status.waiting().ifPresent(why -> lines.add("  " + PlainText.line(why.text())));
    for (StoreStatus.Replica one : status.replicas()) {
      boolean leads = status.leader().equals(Optional.of(one.node()));
      lines.add(name(one.node()) + standing(one) + (leads ? ", leads" : "") + numbers(one));
    }
    status
        .closedPort()
        .ifPresent(why -> lines.add("  " + terminal.bad("ERROR") + ": " + PlainText.line(why)));
    status.warnings().forEach(text -> lines.add("  " + PlainText.line(text)));
    return lines;
  }

  List<String> members(StoreStatus status) {
    return status.members().isEmpty()
        ? List.of()
        : List.of(
            "",
            terminal.bold("Members")
                + ": "
                + PlainText.line(String.join(", ", status.members()))
                + (status.changing() ? " (a change is under way)" : ""));
  }

  List<String> lines(StoreUsage usage) {
    List<String> lines = new ArrayList<>();
    if (!usage.applications().isEmpty()) {
      lines.addAll(List.of("", terminal.bold("Applications")));
    }
    for (StoreUsage.Application one : usage.applications()) {
      lines.add(
          name(one.prefix().isEmpty() ? "(keys without a folder)" : one.prefix())
              + ByteSizeFormat.text(one.bytes())
              + (one.maxBytes() > 0 ? " of " + ByteSizeFormat.text(one.maxBytes()) : "")
              + ", history "
              + ByteSizeFormat.text(one.historyBytes()));
    }
    if (!usage.leases().isEmpty()) {
      lines.addAll(List.of("", terminal.bold("Shortest leases")));
    }
    usage.leases().forEach(one -> lines.add(name(one.key()) + one.seconds() + " s"));
    return lines;
  }

  private String standing(StoreStatus.Replica replica) {
    return switch (replica.standing()) {
      case IN -> terminal.good("in");
      case OUT -> terminal.bad("OUT") + " (it waits or catches up)";
      case SILENT -> terminal.bad("OUT") + " (it does not answer)";
      case ABSENT -> terminal.bad("OUT") + " (see coordination.log there)";
      case OFFLINE -> terminal.bad("OUT") + " (its node is out of reach)";
    };
  }

  private static String numbers(StoreStatus.Replica one) {
    return one.hasReported()
        ? ", lag "
            + one.lag()
            + ", revision "
            + one.revision()
            + ", "
            + ByteSizeFormat.text(one.bytes())
        : "";
  }

  private static String name(String name) {
    return "  " + Strings.padEnd(PlainText.line(name) + " ", NAME_WIDTH, ' ');
  }
}
