package io.systole.node.snapshots;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Answers questions about the snapshots of one node, each with a bounded amount of work and text.
 * The answers contain secrets.
 */
public final class SnapshotQueryHandler {

  /** The XML tag of a request for a chunk of a snapshot file, and of the answer. */
  public static final String PIECE = "snapshot-piece";

  static final int MAX_PIECE_BYTES = 192 << 10;
  static final int MAX_PAGE_FILES = 500;
  private static final int MAX_PAGE_CHARS = 192 << 10;
  private static final int MAX_PAGE_READ_BYTES = 16 << 20;

  /** A listing of snapshots shows at most this many decisions of each plan. */
  static final int MAX_DECISIONS = 20;

  private final SnapshotFiles files;

  public SnapshotQueryHandler(SnapshotFiles files) {
    this.files = files;
  }

  /** Builds a request for the piece of a snapshot file that starts at byte {@code offset}. */
  public static Element pieceQuestion(SnapshotName name, int offset) {
    return Element.builder(PIECE)
        .attribute("file", name.file())
        .attribute("offset", offset)
        .build();
  }

  /** Extracts the bytes of a snapshot file from the answer to {@code pieceQuestion}. */
  public static byte[] bytesOf(Element piece) throws IOException {
    try {
      return Base64.getDecoder().decode(piece.attribute("data", ""));
    } catch (IllegalArgumentException e) {
      throw new IOException("a piece of it is garbled", e);
    }
  }

  /** Answers a request for a list of snapshots, or for a piece of a snapshot file. May block. */
  public Element answer(Element question) throws IOException {
    return switch (question.name()) {
      case SnapshotQuery.TAG -> page(SnapshotQuery.of(question)).toXml();
      case PIECE -> piece(question);
      default -> throw new IOException("<" + question.name() + "> is no question about plans");
    };
  }

  private Element piece(Element question) throws IOException {
    String file = question.attribute("file", "");
    byte[] packed =
        files.read(
            SnapshotName.parse(file)
                .orElseThrow(() -> new IOException("'" + file + "' is no name of a kept plan")));
    int from = Math.clamp(SnapshotCodec.number(question, "offset"), 0, packed.length);
    byte[] piece =
        Arrays.copyOfRange(packed, from, Math.min(packed.length, from + MAX_PIECE_BYTES));
    return Element.of(PIECE, "data", Base64.getEncoder().encodeToString(piece));
  }

  /**
   * Lists one page of snapshots. A client requests the next page by a time in milliseconds. So a
   * page must not end between two snapshots that have the same time.
   */
  private SnapshotPage page(SnapshotQuery query) throws IOException {
    List<SnapshotName> names =
        files.list().stream()
            .filter(name -> query.millis().contains(name.millis()))
            .filter(name -> query.states() || name.series() != SnapshotKind.STATE)
            .sorted(Comparator.comparingLong(SnapshotName::millis))
            .toList();
    PageDraft draft = new PageDraft(query);
    long last = -1;
    for (SnapshotName name :
        query.order() == SnapshotQuery.Order.OLDEST_FIRST ? names : names.reversed()) {
      if (draft.entries.size() >= query.limit()) {
        break;
      }
      if (draft.isFull() && name.millis() != last) {
        return draft.page(Optional.of(name.millis()));
      }
      last = name.millis();
      draft.add(name);
    }
    return draft.page(Optional.empty());
  }

  private final class PageDraft {
    final List<SnapshotPage.Entry> entries = new ArrayList<>();
    private final List<SnapshotName> damaged = new ArrayList<>();
    private final SnapshotQuery query;
    private int opened;
    private long readBytes;
    private long chars;

    PageDraft(SnapshotQuery query) {
      this.query = query;
    }

    boolean isFull() {
      return opened >= MAX_PAGE_FILES
          || readBytes >= MAX_PAGE_READ_BYTES
          || chars >= MAX_PAGE_CHARS;
    }

    void add(SnapshotName name) {
      opened++;
      readBytes += name.bytes();
      try {
        Snapshot.Summary summary = SnapshotCodec.summary(files.read(name));
        if (query.subject().map(summary::concerns).orElse(true)) {
          entries.add(new SnapshotPage.Entry(name, summary.shortened(shown(summary))));
          chars += Xml.write(entries.getLast().toXml()).length();
        }
      } catch (NoSuchFileException pruned) {
        // After the folder was listed, the file was deleted to make space for a newer file.
      } catch (IOException e) {
        damaged.add(name);
      }
    }

    SnapshotPage page(Optional<Long> restMillis) {
      return new SnapshotPage(
          ImmutableList.copyOf(entries), ImmutableList.copyOf(damaged), restMillis);
    }

    private ImmutableList<Snapshot.Decision> shown(Snapshot.Summary summary) {
      return summary.decisions().stream()
          .filter(one -> query.subject().map(one.subjects()::contains).orElse(true))
          .limit(MAX_DECISIONS)
          .collect(toImmutableList());
    }
  }
}
