package io.systole.daemons.coordination;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class StoreMemoryReleaserTest {
  @Test
  void onlyALargeDropIsWorthOneCollection() {
    StoreMemoryReleaser release = new StoreMemoryReleaser();
    assertEquals(
        List.of(false, false, false, false, true, false),
        Stream.of(20L, 1L, 200L, 60L, 40L, 40L).map(size -> release.isDue(size << 20)).toList());
  }
}
