package io.systole.admin.timeline;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.ClusterClient;
import io.systole.admin.access.Session;
import io.systole.admin.cib.Redaction;
import io.systole.admin.shell.NodeQueries;
import io.systole.admin.shell.NodeShell;
import io.systole.cib.secrets.SecretNames;
import io.systole.cib.values.Values;
import io.systole.kernel.NodeName;
import io.systole.node.journal.JournalCodec;
import io.systole.node.journal.JournalEntry;
import io.systole.node.journal.JournalFiles;
import io.systole.node.secrets.Secrets;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Fetches the journals of nodes: through the cluster, else from the local files or by ssh. */
final class NodeJournals {

  /** The XML attributes of journal entries that hold free text, which may contain secrets. */
  private static final ImmutableSet<String> FREE_TEXT =
      ImmutableSet.of("reason", "output", "message", "before", "after");

  private final Session session;
  private final TimelineScope selection;
  private final Redaction redaction;
  private final long share;
  private final List<JournalEntry> entries = new ArrayList<>();
  private final List<Timeline.Gap> gaps = new ArrayList<>();

  private NodeJournals(Session session, TimelineScope selection) throws AdminException {
    this.session = session;
    this.selection = selection;
    this.redaction = selection.redaction();
    this.share = selection.share(session);
  }

  static Timeline read(Session session, TimelineScope selection) throws AdminException {
    session.requireOwnCluster();
    NodeJournals journals = new NodeJournals(session, selection);
    List<NodeQueries.Answer> answers =
        NodeQueries.ask(
            session, journals.question(selection.span().to()), selection.names(session));
    journals.learnSecrets();
    for (NodeQueries.Answer answer : answers) {
      if (answer.content().isPresent()) {
        journals.pages(answer.node(), answer.content().get());
      } else {
        journals.withoutCluster(answer);
      }
    }
    return Timeline.of(journals.entries, ImmutableList.copyOf(journals.gaps));
  }

  private Element question(Instant to) {
    return Element.builder("journal")
        .attribute("from-millis", Math.max(0, selection.span().from().toEpochMilli()))
        .attribute("to-millis", Math.max(0, to.toEpochMilli()))
        .build();
  }

  /** Collects the secret values to mask in events, in case a daemon has missed some. */
  private void learnSecrets() throws AdminException {
    Path folder = Secrets.of(session.configuration()).folder();
    if (Files.isReadable(folder)) {
      redaction.learnFiles(folder);
    }
    try (ClusterClient client = session.cluster()) {
      Element _ = redaction.of(client.query("configuration"));
    } catch (AdminException e) {
      if (e.kind() == Kind.NOT_ALLOWED) {
        throw e;
      }
    }
  }

  /**
   * Fetches a journal page by page, newest first. Each page repeats the oldest millisecond of the
   * previous page, because several entries can have the same time.
   */
  private void pages(String node, Element first) throws AdminException {
    Element page = first;
    long until = selection.span().to().toEpochMilli();
    long left = add(page, share);
    while (hasMore(page) && left >= 0) {
      until = Math.min(until - 1, oldest(page));
      NodeQueries.Answer next =
          NodeQueries.ask(session, question(Instant.ofEpochMilli(until)), List.of(node)).getFirst();
      if (next.content().isEmpty()) {
        gaps.add(new Timeline.Gap(node, "its older events are missing: " + next.reason()));
        return;
      }
      page = next.content().get();
      left = add(page, left);
    }
    if (left < 0) {
      cut(node);
    }
  }

  private void withoutCluster(NodeQueries.Answer answer) throws AdminException {
    String node = answer.node();
    String self = session.configuration().node().value();
    if (NodeName.same(node, self) && !session.actsForAnother()) {
      whole(node, local(node));
    } else if (!selection.ssh() || session.actsForAnother()) {
      gaps.add(new Timeline.Gap(node, "its events are missing: " + answer.reason()));
    } else {
      try {
        String script = "systole timeline " + selection.partOptions(session);
        whole(node, Optional.of(NodeShell.of(node, self, NodeShell.BRIEF).document(script)));
      } catch (AdminException e) {
        String ssh = e.kind() == Kind.ERROR ? e.remedy() : e.getMessage();
        gaps.add(
            new Timeline.Gap(
                node, "its events are missing: " + answer.reason() + "; and by ssh: " + ssh));
      }
    }
  }

  private Optional<Element> local(String node) throws AdminException {
    JournalFiles files = new JournalFiles(session.configuration().state());
    try {
      return Optional.of(files.read(selection.span().from(), selection.span().to(), share));
    } catch (AccessDeniedException e) {
      throw new AdminException(
          Kind.NOT_ALLOWED,
          "the controller does not answer, and " + e.getFile() + " can't be read",
          "Run this as root.");
    } catch (IOException e) {
      gaps.add(new Timeline.Gap(node, "its events are missing: " + e));
      return Optional.empty();
    }
  }

  private void whole(String node, Optional<Element> journal) {
    if (journal.isPresent() && (add(journal.get(), share) < 0 || hasMore(journal.get()))) {
      cut(node);
    }
  }

  private void cut(String node) {
    gaps.add(new Timeline.Gap(node, "its older events are left out, since they exceed --max-size"));
  }

  /**
   * Adds the newest entries of a journal that fit into {@code room} characters. Returns the room
   * that is left, which is negative if some entries did not fit.
   */
  private long add(Element journal, long room) {
    long left = room;
    List<JournalEntry> fitting = new ArrayList<>();
    for (Element entry : journal.children().reverse()) {
      left -= Xml.write(entry).length();
      if (left >= 0) {
        JournalCodec.read(redacted(entry)).ifPresent(fitting::add);
      }
    }
    entries.addAll(fitting.reversed());
    return left;
  }

  private Element redacted(Element element) {
    boolean secret =
        element.is("setting")
            && redaction.isSecret(element.attribute("name", "").replaceFirst(".* ", ""));
    Element shown = element.withChildren(element.children().stream().map(this::redacted).toList());
    for (String name : FREE_TEXT) {
      if (element.has(name)) {
        shown =
            shown.with(
                name, secret ? SecretNames.HIDDEN : redaction.of(element.attribute(name, "")));
      }
    }
    return shown;
  }

  private static boolean hasMore(Element journal) {
    return Values.isTrue(journal.attribute("more", "")) && !journal.children().isEmpty();
  }

  private static long oldest(Element journal) {
    return Values.strictNumber(journal.children().getFirst().attribute("time", "")).orElse(0L);
  }
}
