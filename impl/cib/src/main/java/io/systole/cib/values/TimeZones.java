package io.systole.cib.values;

import com.google.common.base.Ascii;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;

/** Time zones by their names. */
public final class TimeZones {

  private TimeZones() {}

  /** Parses a name such as {@code Europe/Berlin} in any letter case, or an offset like +09:00. */
  public static Optional<ZoneId> read(String text) {
    String name = text.strip();
    try {
      return Optional.of(ZoneId.of(name));
    } catch (DateTimeException otherSpelling) {
      return ZoneId.getAvailableZoneIds().stream()
          .filter(id -> Ascii.equalsIgnoreCase(id, name))
          .min(String::compareTo)
          .map(ZoneId::of);
    }
  }

  /** Whether the zone equals UTC all year. */
  public static boolean isUtc(ZoneId zone) {
    return zone.normalized().equals(ZoneOffset.UTC);
  }
}
