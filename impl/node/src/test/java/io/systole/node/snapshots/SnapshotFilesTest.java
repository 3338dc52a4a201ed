package io.systole.node.snapshots;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import io.systole.cib.options.OptionValues;
import io.systole.cib.store.FolderOperations;
import io.systole.node.disk.Disk;
import io.systole.node.disk.LocalDisk;
import io.systole.node.snapshots.SnapshotQuery.Order;
import io.systole.xml.Element;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SnapshotFilesTest {

  private Path folder;
  private SnapshotFiles files;
  private long free = Long.MAX_VALUE;

  @BeforeEach
  void open(@TempDir Path state) {
    folder = state.resolve(SnapshotFiles.FOLDER);
    files = new SnapshotFiles(new MeasuredDisk(), state);
  }

  @Test
  void aSnapshotIsReadAsItWasWrittenAndOnlyByItsOwner() throws IOException {
    files.add(SnapshotKind.WARNING, 5, SnapshotCodec.pack(snapshot("db")), OptionValues.NONE);

    SnapshotName name = files.list().getFirst();
    assertEquals("pe-warn-1", name.label());
    assertEquals(snapshot("db"), SnapshotCodec.unpack(files.read(name)));
    assertEquals("rwx------", mode(folder));
    assertEquals("rw-------", mode(folder.resolve(name.file())));
  }

  @Test
  void readingMakesNoFolder() throws IOException {
    assertEquals(List.of(), files.list());
    assertThrows(
        IOException.class, () -> files.read(new SnapshotName(SnapshotKind.STATE, 1, 1, 1)));
    files.prune(OptionValues.NONE);
    assertFalse(Files.exists(folder));
  }

  /** The clock runs backwards, and still the files that were written last stay. */
  @ParameterizedTest
  @CsvSource({
    "pe-input-series-max, 1, pe-error-1 pe-warn-2 pe-error-5 pe-warn-6 pe-input-7 state-8",
    "pe-warn-series-max, 1, pe-error-1 pe-input-3 state-4 pe-error-5 pe-warn-6 pe-input-7 state-8",
    "pe-error-series-max, 0, pe-warn-1 pe-input-2 state-3 pe-warn-4 pe-input-5 state-6",
    "pe-input-series-max, -1, pe-error-1 pe-warn-2 pe-input-3 state-4 pe-error-5 pe-warn-6"
        + " pe-input-7 state-8"
  })
  void eachOptionBoundsItsSeries(String option, String most, String left) throws IOException {
    for (int i = 0; i < 8; i++) {
      files.add(
          Iterables.get(Iterables.cycle(SnapshotKind.values()), i),
          100 - i,
          new byte[1],
          options(option, most));
    }
    assertEquals(left, labels());
  }

  @Test
  void aLimitOfZeroAlsoDeletesWhatIsThereButNoOtherFormat() throws IOException {
    files.add(SnapshotKind.INPUT, 1, new byte[1], OptionValues.NONE);
    Path newer = Files.createFile(folder.resolve("pe-input-2-2-0.v2.gz"));
    files.prune(options("pe-input-series-max", "0"));
    assertEquals("", labels());
    assertTrue(Files.exists(newer));
  }

  @Test
  void allSeriesTogetherAreBoundedBySize() throws IOException {
    Files.createDirectory(folder);
    int half = (int) (SnapshotFiles.MAX_BYTES / 2);
    Files.createFile(folder.resolve(new SnapshotName(SnapshotKind.ERROR, 1, 1, half).file()));
    Files.createFile(
        folder.resolve(new SnapshotName(SnapshotKind.STATE, 2, 2, half - 4096).file()));
    files.add(SnapshotKind.INPUT, 3, new byte[1], OptionValues.NONE);
    assertEquals("pe-error-1 state-2 pe-input-3", labels());
    files.add(SnapshotKind.INPUT, 4, new byte[1], OptionValues.NONE);
    assertEquals("state-2 pe-input-3 pe-input-4", labels());
  }

  @Test
  void theFilesDoNotGrowOnADiskThatIsNearlyFull() throws IOException {
    free = SnapshotFiles.RESERVE_BYTES;
    assertThrows(
        IOException.class, () -> files.add(SnapshotKind.INPUT, 1, new byte[1], OptionValues.NONE));
    free += 4096;
    files.add(SnapshotKind.INPUT, 1, new byte[1], OptionValues.NONE);
    free = 100_000;
    files.add(SnapshotKind.INPUT, 2, new byte[1], OptionValues.NONE);
    assertEquals("pe-input-2", labels());
  }

  @Test
  void noFileThatAPowerLossHasLeftIsTakenForASnapshot() throws IOException {
    byte[] whole = SnapshotCodec.pack(snapshot("db"));
    files.add(SnapshotKind.INPUT, 1, whole, OptionValues.NONE);
    files.add(SnapshotKind.INPUT, 2, whole, OptionValues.NONE);
    SnapshotName torn = files.list().getLast();
    for (int length = 0; length < whole.length; length += 7) {
      byte[] cut = Arrays.copyOf(whole, length);
      Files.write(folder.resolve(torn.file()), cut);
      SnapshotPage page = page(query(Optional.empty(), Order.NEWEST_FIRST, 1));
      assertEquals(List.of(torn), page.damaged());
      assertEquals(1, page.entries().getFirst().name().millis());

      byte[] zeroed = Arrays.copyOf(cut, whole.length);
      if (!Arrays.equals(zeroed, whole)) {
        assertThrows(IOException.class, () -> SnapshotCodec.unpack(zeroed));
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void pagesHaveEachMatchOnceAlsoIfManyShareAMillisecond(Order order) throws IOException {
    Files.createDirectory(folder);
    int count = 2 * SnapshotQueryHandler.MAX_PAGE_FILES + 50;
    for (int number = 1; number <= count; number++) {
      byte[] packed = SnapshotCodec.pack(snapshot(number % 2 == 0 ? "db" : "web"));
      SnapshotName name = new SnapshotName(SnapshotKind.INPUT, number, number / 7, packed.length);
      Files.write(folder.resolve(name.file()), packed);
    }
    List<Long> found = new ArrayList<>();
    int pages = 0;
    Optional<SnapshotQuery> next = Optional.of(query(Optional.of("db"), order, count));
    for (; next.isPresent(); pages++) {
      SnapshotQuery query = next.get();
      SnapshotPage page = page(query);
      page.entries().forEach(entry -> found.add(entry.name().number()));
      next = page.restMillis().map(rest -> query.continuedAt(rest, count));
    }
    List<Long> even = LongStream.rangeClosed(1, count / 2).map(n -> 2 * n).boxed().toList();
    assertEquals(order == Order.OLDEST_FIRST ? even : even.reversed(), found);
    assertEquals(3, pages);
  }

  @Test
  void aLargeFileComesInPieces() throws IOException {
    byte[] content = new byte[2 * SnapshotQueryHandler.MAX_PIECE_BYTES + 1];
    new Random(1).nextBytes(content);
    files.add(SnapshotKind.STATE, 1, content, OptionValues.NONE);
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (int piece = 0; piece < 3; piece++) {
      Element question = SnapshotQueryHandler.pieceQuestion(files.list().getFirst(), all.size());
      all.writeBytes(
          SnapshotQueryHandler.bytesOf(new SnapshotQueryHandler(files).answer(question)));
    }
    assertArrayEquals(content, all.toByteArray());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "notes", "../plans/state-1-1-1.v1.gz", "state-01-1-1.v1.gz"})
  void aQuestionNamesNoOtherFile(String file) throws IOException {
    files.add(SnapshotKind.STATE, 1, new byte[1], OptionValues.NONE);
    Files.write(folder.resolve("notes"), new byte[1]);
    Element question = Element.of(SnapshotQueryHandler.PIECE, "file", file, "offset", "0");
    IOException refusal =
        assertThrows(IOException.class, () -> new SnapshotQueryHandler(files).answer(question));
    assertEquals("'" + file + "' is no name of a kept plan", refusal.getMessage());
  }

  private SnapshotPage page(SnapshotQuery query) throws IOException {
    return SnapshotPage.of(new SnapshotQueryHandler(files).answer(query.toXml()));
  }

  private static SnapshotQuery query(Optional<String> subject, Order order, int limit) {
    return new SnapshotQuery(SnapshotQuery.span(0, Long.MAX_VALUE), false, subject, order, limit);
  }

  private String labels() throws IOException {
    return String.join(" ", files.list().stream().map(SnapshotName::label).toList());
  }

  private static OptionValues options(String name, String value) {
    return OptionValues.of(ImmutableMap.of(name, value));
  }

  private static String mode(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }

  /** Its CIB is large enough to be written in pieces. */
  private static Snapshot snapshot(String subject) {
    Element status =
        Element.of("status")
            .withChildren(
                IntStream.range(0, 250)
                    .mapToObj(_ -> Element.of("a", "b", "\"<\n\u00e4>"))
                    .toList());
    return new Snapshot(
        new Snapshot.Summary(
            7,
            "0.1.2",
            "n1",
            true,
            ImmutableList.of("n1"),
            "digest",
            ImmutableList.of(
                new Snapshot.Decision("two\nlines", ImmutableList.of(subject), "goal")),
            0,
            ImmutableList.of(new Snapshot.FailureAge("1", 3, 4))),
        Element.of("cib", "epoch", "1").plus(status));
  }

  /** The real disk, with the free room that the test sets. */
  private final class MeasuredDisk implements Disk {
    private final Disk real = new LocalDisk();

    @Override
    public FolderOperations folder(Path path) throws IOException {
      return real.folder(path);
    }

    @Override
    public boolean exists(Path path) {
      return real.exists(path);
    }

    @Override
    public long freeBytes(Path path) {
      return free;
    }

    @Override
    public Disk.OpenFile open(Path file) throws IOException {
      return real.open(file);
    }
  }
}
