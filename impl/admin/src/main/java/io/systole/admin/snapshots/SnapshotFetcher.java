package io.systole.admin.snapshots;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.Session;
import io.systole.admin.cib.Redaction;
import io.systole.admin.shell.NodeQueries;
import io.systole.admin.shell.NodeShell;
import io.systole.admin.shell.ScriptRunner;
import io.systole.admin.timeline.EventTexts;
import io.systole.admin.timeline.Timeline;
import io.systole.admin.timeline.TimelineScope;
import io.systole.kernel.NodeName;
import io.systole.node.disk.LocalDisk;
import io.systole.node.snapshots.Snapshot;
import io.systole.node.snapshots.SnapshotCodec;
import io.systole.node.snapshots.SnapshotFiles;
import io.systole.node.snapshots.SnapshotName;
import io.systole.node.snapshots.SnapshotPage;
import io.systole.node.snapshots.SnapshotQuery;
import io.systole.node.snapshots.SnapshotQueryHandler;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Fetches the snapshots of nodes: through the cluster, else from the local files or by ssh. A node
 * that does not answer is reported by {@code gaps()}, and is not asked again. The caller must have
 * the right to read the whole CIB.
 */
public final class SnapshotFetcher {

  /** The answer of a controller whose version is too old to store snapshots. */
  private static final String UNKNOWN_QUESTION = "it does not know <" + SnapshotQuery.TAG + ">";

  private final Session session;
  private final Optional<Shells> shells;
  private final List<String> nodes;
  private final Set<Timeline.Gap> gaps = new LinkedHashSet<>();

  /** The fallback route, ssh or local files, for each node whose controller did not answer. */
  private final Map<String, Route> detours = new HashMap<>();

  /** Opens a shell on a node. This is the fallback if the node's controller does not answer. */
  @FunctionalInterface
  public interface Shells {
    ScriptRunner of(String node, String self) throws AdminException;
  }

  @FunctionalInterface
  private interface Route {
    Element ask(Element question) throws AdminException, IOException;
  }

  public SnapshotFetcher(Session session, List<String> nodes, Optional<Shells> shells)
      throws AdminException {
    session.requireOwnCluster();
    this.session = session;
    this.nodes = new ArrayList<>(nodes);
    this.shells = shells.filter(_ -> !session.actsForAnother());
  }

  /** A fetcher for the nodes in {@code selection}, which also decides whether ssh is used. */
  public static SnapshotFetcher of(Session session, TimelineScope selection) throws AdminException {
    Shells ssh = (node, self) -> NodeShell.of(node, self, NodeShell.BRIEF);
    return new SnapshotFetcher(
        session, selection.names(session), Optional.of(ssh).filter(_ -> selection.ssh()));
  }

  /** Answers a question about snapshots from local files. Other nodes call this through ssh. */
  public static Element answer(Session session, Element question) throws AdminException {
    session.requireOwnCluster();
    NodeQueries.requireUnrestricted(session);
    try {
      return local(session).ask(question);
    } catch (IOException e) {
      throw new AdminException(Kind.NO_INPUT, "the kept plans can't be read: " + e, "");
    }
  }

  /** The snapshots of all nodes, sorted as the query asks, and at most its limit per node. */
  public List<SnapshotEntry> list(SnapshotQuery query) throws AdminException {
    List<SnapshotEntry> all = new ArrayList<>();
    Element question = query.toXml();
    List<String> direct = nodes.stream().filter(node -> !detours.containsKey(node)).toList();
    Map<String, NodeQueries.Answer> answers = new HashMap<>();
    NodeQueries.ask(session, question, direct)
        .forEach(answer -> answers.put(answer.node(), answer));
    for (String node : List.copyOf(nodes)) {
      try {
        NodeQueries.Answer answer = answers.get(node);
        all.addAll(
            pages(node, query, answer == null ? ask(node, question) : content(answer, question)));
      } catch (IOException e) {
        nodes.remove(node);
        gaps.add(new Timeline.Gap(node, "its plans and states are missing: " + e.getMessage()));
      }
    }
    Comparator<SnapshotEntry> byTime =
        Comparator.comparing(SnapshotEntry::time).thenComparingLong(one -> one.name().number());
    all.sort(query.order() == SnapshotQuery.Order.OLDEST_FIRST ? byTime : byTime.reversed());
    return all;
  }

  /**
   * Reads a snapshot. On failure the result is empty, and {@code gaps()} has the reason. Passwords
   * in the agents' exit reasons are masked here, using the snapshot's own CIB. The current CIB
   * would not do, because a password may have changed since.
   */
  public Optional<Snapshot> read(SnapshotEntry kept) throws AdminException {
    return packed(kept)
        .flatMap(bytes -> unpacked(kept, bytes))
        .map(one -> new Snapshot(one.summary(), new Redaction(_ -> false).exitReasons(one.cib())));
  }

  /** The bytes of a snapshot's file; empty on failure, with the reason in {@code gaps()}. */
  public Optional<byte[]> packed(SnapshotEntry kept) throws AdminException {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    try {
      while (all.size() < kept.name().bytes()) {
        Element question = SnapshotQueryHandler.pieceQuestion(kept.name(), all.size());
        byte[] piece = SnapshotQueryHandler.bytesOf(ask(kept.node(), question));
        if (piece.length == 0) {
          throw new IOException("it ends too early");
        }
        all.writeBytes(piece);
      }
      return Optional.of(all.toByteArray());
    } catch (IOException e) {
      skipped(kept.node(), kept.name(), String.valueOf(e.getMessage()));
      return Optional.empty();
    }
  }

  /** Decodes a snapshot; empty if it is damaged, which {@code gaps()} then reports. */
  public Optional<Snapshot> unpacked(SnapshotEntry kept, byte[] packed) {
    try {
      return Optional.of(SnapshotCodec.unpack(packed));
    } catch (IOException e) {
      skipped(kept.node(), kept.name(), "it is damaged");
      return Optional.empty();
    }
  }

  /** The nodes to ask. A node is dropped once its snapshots could not be listed. */
  public List<String> reached() {
    return List.copyOf(nodes);
  }

  public ImmutableList<Timeline.Gap> gaps() {
    return ImmutableList.copyOf(gaps);
  }

  private List<SnapshotEntry> pages(String node, SnapshotQuery query, Element first)
      throws AdminException, IOException {
    List<SnapshotEntry> found = new ArrayList<>();
    SnapshotPage page = SnapshotPage.of(first);
    while (true) {
      page.entries().forEach(one -> found.add(new SnapshotEntry(node, one.name(), one.summary())));
      page.damaged().forEach(name -> skipped(node, name, "it is damaged"));
      Optional<Long> rest = page.restMillis();
      if (rest.isEmpty() || found.size() >= query.limit()) {
        return found;
      }
      SnapshotQuery next = query.continuedAt(rest.get(), query.limit() - found.size());
      page = SnapshotPage.of(ask(node, next.toXml()));
      if (page.restMillis().equals(rest)) {
        throw new IOException("its list has no end");
      }
    }
  }

  private Element ask(String node, Element question) throws AdminException, IOException {
    Route detour = detours.get(node);
    return detour == null
        ? content(NodeQueries.ask(session, question, List.of(node)).getFirst(), question)
        : detour.ask(question);
  }

  private Element content(NodeQueries.Answer answer, Element question)
      throws AdminException, IOException {
    if (answer.content().isPresent()) {
      return answer.content().get();
    }
    if (answer.reason().equals(UNKNOWN_QUESTION)) {
      throw new IOException("it runs an older version, which keeps none");
    }
    Route detour = detour(answer);
    Element content = detour.ask(question);
    detours.put(answer.node(), detour);
    return content;
  }

  private Route detour(NodeQueries.Answer failed) throws AdminException, IOException {
    String self = session.configuration().node().value();
    if (NodeName.same(failed.node(), self) && !session.actsForAnother()) {
      return local(session);
    }
    Shells ways = shells.orElseThrow(() -> new IOException(failed.reason()));
    return question -> {
      try {
        return ways.of(failed.node(), self)
            .document("systole report --plans-part=" + ScriptRunner.quoted(Xml.write(question)));
      } catch (AdminException e) {
        String ssh = e.kind() == Kind.ERROR ? e.remedy() : e.getMessage();
        throw new IOException(failed.reason() + "; and by ssh: " + ssh, e);
      }
    };
  }

  private static Route local(Session session) throws AdminException {
    Path state = session.configuration().state();
    Path folder = state.resolve(SnapshotFiles.FOLDER);
    if (!Files.isReadable(folder) && !Files.notExists(folder)) {
      throw new AdminException(
          Kind.NOT_ALLOWED,
          "the controller does not answer, and " + folder + " can't be read",
          "Run this as root.");
    }
    LocalDisk disk = new LocalDisk();
    SnapshotQueryHandler answers = new SnapshotQueryHandler(new SnapshotFiles(disk, state));
    return question -> disk.inTime(() -> answers.answer(question));
  }

  private void skipped(String node, SnapshotName name, String reason) {
    String time = EventTexts.TIME.format(name.time());
    gaps.add(new Timeline.Gap(node, name.label() + " of " + time + " is left out: " + reason));
  }
}
