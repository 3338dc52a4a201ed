package io.systole.coordination.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.coordination.wire.EtcdWire.RangeRequest;
import io.systole.coordination.wire.EtcdWire.RangeResponse;
import io.systole.coordination.wire.StoreWire.ImagePart;
import io.systole.coordination.wire.StoreWire.StoreCommand;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HistoryTest {
  private static final List<String> FOLDERS = List.of("/a/", "/a/b/", "/c/", "/loose", "job/");

  private static RangeResponse read(Store store, KeyRange range, long revision, int limit)
      throws StoreException {
    return RangeQuery.run(
            store,
            RangeRequest.newBuilder()
                .setKey(range.from())
                .setRangeEnd(range.end())
                .setRevision(revision)
                .setLimit(limit)
                .build())
        .build();
  }

  private static StoreCommand.Builder any(Random random, Store store) {
    String folder = FOLDERS.get(random.nextInt(FOLDERS.size()));
    long past = store.revision() - random.nextInt(40);
    return switch (random.nextInt(40)) {
      case 0 -> StoreCommand.newBuilder().setCompact(past).setPrefix(Commands.bytes("/c/"));
      case 1 -> StoreCommand.newBuilder().setForget(past - 40);
      case 2 -> Commands.delete(random.nextBoolean() ? "/" : folder);
      case 3 -> Commands.grant(1 + random.nextInt(3), 10);
      case 4 -> StoreCommand.newBuilder().setRevoke(1 + random.nextInt(3));
      case 5 ->
          random.nextBoolean()
              ? Commands.limit(40_000)
              : Commands.limit(30_000, Commands.application("/a/b", 0));
      case 6, 7, 8, 9 -> Commands.delete(folder + random.nextInt(6));
      default -> Commands.put(folder + random.nextInt(6), random.nextInt(900), random.nextInt(2));
    };
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  void thePastIsReadAsItWasOrRefused(long seed) throws StoreException {
    Random random = new Random(seed);
    Commands log = new Commands().run(Commands.limit(40_000));
    NavigableMap<Long, Store> past = new TreeMap<>();
    int answered = 0;
    for (int step = 0; step < 400; step++) {
      var _ = log.attempt(any(random, log.store()));
      Store now = log.store();
      past.put(now.revision(), now);
      assertEquals(now, Store.of(now.image()), "image at step " + step);
      assertTrue(now.history().bytes() <= 60_000);
      for (String prefix : List.of("", "/", "/a/", "/a/b/", "/c/", "/c/3", "/loose", "job/")) {
        KeyRange range =
            prefix.endsWith("3") ? KeyRange.of(Commands.bytes(prefix)) : Commands.below(prefix);
        long then = Math.max(past.firstKey(), now.revision() - random.nextInt(60));
        int limit = random.nextInt(4);
        if (then < now.compacted(range)) {
          assertThrows(StoreException.class, () -> read(now, range, then, limit));
        } else {
          assertEquals(
              read(past.floorEntry(then).getValue(), range, 0, limit),
              read(now, range, then, limit));
          answered++;
        }
      }
    }
    assertTrue(answered > 800, answered + " reads were answered");
  }

  @Test
  void anApplicationUsesUpOnlyItsOwnHistory() throws StoreException {
    Commands log = new Commands().run(Commands.limit(1 << 20), Commands.put("/list/1", 10));
    long listed = log.store().revision();
    log.run(Commands.put("/list/1", 20), Commands.put("job/1", 1));
    for (int i = 0; i < 20; i++) {
      log.run(Commands.put("/large", 300_000), Commands.put("/cache/1", 300_000));
    }
    Store store = log.store();
    assertEquals(10, read(store, Commands.below("/list/"), listed, 0).getKvs(0).getValue().size());
    assertEquals(0, store.compacted(Commands.below("job/")));
    for (String own : List.of("/large", "/cache/", "/")) {
      assertTrue(store.compacted(Commands.below(own)) > listed, own);
    }
    assertTrue(store.history().bytes() <= store.room().maxHistoryBytes());
  }

  @Test
  void aUserCompactsOnlyItsPrefix() {
    Commands log = new Commands().run(Commands.limit(1 << 20, Commands.application("/a/", 0)));
    log.run(Commands.put("/a/1", 1), Commands.put("/b/1", 1), Commands.put("/a/1", 2));
    StoreCommand.Builder compact =
        StoreCommand.newBuilder().setCompact(4).setPrefix(Commands.bytes("/a/"));
    log.run(compact);
    assertEquals(4, log.store().compacted(Commands.below("/a/")));
    assertEquals(0, log.store().compacted(Commands.below("/b/")));
    assertEquals(Set.of(3L, 4L), log.store().history().kept().keySet());
    assertEquals(Optional.of(StoreError.COMPACTED), log.attempt(compact));
    assertEquals(Optional.of(StoreError.FUTURE), log.attempt(compact.setCompact(5)));
  }

  @Test
  void aLongHistoryStaysUntilItIsCompactedAndIsRemovedInSteps() {
    Commands log = new Commands().run(Commands.limit(64 << 20));
    for (int i = 0; i < 10_100; i++) {
      log.run(Commands.put("key", 1));
    }
    assertEquals(0, log.store().history().compacted());
    log.run(StoreCommand.newBuilder().setCompact(10_101));
    assertEquals(10_101, log.store().history().compacted());
    assertTrue(HistoryRetention.hasEndedEvents(log.store()));
    log.run(StoreCommand.newBuilder().setForget(0), StoreCommand.newBuilder().setForget(0));
    assertEquals(Set.of(10_101L), log.store().history().kept().keySet());
  }

  @Test
  void aStoreWithoutLimitsKeepsTheRulesOfFormat1() {
    Commands log = new Commands();
    for (int i = 0; i < 10_100; i++) {
      log.run(Commands.put("key", 1));
    }
    assertEquals(102, log.store().history().compacted());
    for (int i = 0; i < 5; i++) {
      log.run(Commands.put("large", 1_000_000));
    }
    assertEquals(2, log.store().history().kept().size());
    assertEquals(Optional.of(StoreError.FULL), log.attempt(Commands.put("/other/1", 16 << 20)));
  }

  @Test
  void aLargeImageHasSmallPartsAndEachValueOnce() {
    Commands log = new Commands().run(Commands.limit(64 << 20));
    for (int i = 0; i < 60; i++) {
      log.run(Commands.put("/a/" + i, 100_000), Commands.grant(i + 1, 5));
    }
    log.run(StoreCommand.newBuilder().setCompact(50), Commands.delete("/a/1"));
    log.run(Commands.delete("/a/2"), Commands.put("/a/55", 100_000, 7), Commands.delete("/a/"));
    StoreImageReader reader = StoreImageReader.START;
    long size = 0;
    for (ImagePart part : StoreImageCursor.all(log.store())) {
      assertEquals(Optional.empty(), reader.store());
      assertTrue(part.getSerializedSize() < StoreImageCursor.PART_BYTES + 101_000);
      size += part.getSerializedSize();
      reader = reader.plus(part);
      assertFalse(reader.expects(part));
    }
    assertEquals(Optional.of(log.store()), reader.store());
    assertEquals(61, size / 100_000);
  }

  @Test
  void aJumpPassesEveryEarlierJumpAndEndsTheHistory() {
    Store old = new Commands().run(Commands.grant(1, 5), Commands.put("a", 1, 1)).store();
    Store first = old.jumped(0, 1_800_000_000_000L);
    assertEquals(old.keys(), first.keys());
    assertEquals(old.keysOf(1), first.keysOf(1));
    assertEquals(first.revision(), first.history().compacted());
    assertTrue(old.jumped(0, 1_800_000_001_000L).revision() >= first.revision() + 1_000_000);
    assertEquals(first.revision() + 1_000_000_000, old.jumped(first.revision(), 0).revision());
    assertEquals(first, Store.of(first.image()));
  }
}
