package io.systole.admin.store;

import java.util.Locale;

/** Formats sizes in bytes as readable text. */
public final class ByteSizeFormat {
  private ByteSizeFormat() {}

  /** Formats a size: below one MiB in KiB, rounded up, and otherwise in MiB with one decimal. */
  public static String text(long bytes) {
    return bytes < 1 << 20
        ? Math.ceilDiv(bytes, 1024) + " KiB"
        : String.format(Locale.ROOT, "%.1f MiB", (double) bytes / (1 << 20));
  }
}
