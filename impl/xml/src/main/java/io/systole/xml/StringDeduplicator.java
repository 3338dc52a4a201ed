package io.systole.xml;

import org.jspecify.annotations.Nullable;

/**
 * Saves memory by sharing equal strings within one document. The strings are cached by hash, and a
 * collision evicts the older string. The cache starts small, so that a short message costs little.
 * The cache has a maximum size, so that it never uses more memory than it saves.
 */
final class StringDeduplicator {

  private static final int LEAST_PLACES = 1 << 6;
  private static final int MAX_PLACES = 1 << 16;

  /** Strings longer than this rarely repeat, so they are not cached. */
  private static final int LONGEST = 64;

  private @Nullable String[] places = new @Nullable String[LEAST_PLACES];
  private int taken;

  /** Returns {@code value} with XML's forbidden characters replaced, from the cache if possible. */
  String cleaned(String value) {
    if (value.length() > LONGEST) {
      return XmlCharacterSanitizer.cleaned(value);
    }
    int place = place(value, places.length);
    String known = places[place];
    if (known != null && known.equals(value)) {
      return known;
    }
    String cleaned = XmlCharacterSanitizer.cleaned(value);
    places[place] = cleaned;
    if (known == null && ++taken > places.length / 2 && places.length < MAX_PLACES) {
      grow();
    }
    return cleaned;
  }

  private static int place(String value, int places) {
    int hash = value.hashCode();
    return (hash ^ (hash >>> 15)) & (places - 1);
  }

  private void grow() {
    @Nullable String[] more = new @Nullable String[places.length * 4];
    taken = 0;
    for (String known : places) {
      if (known != null) {
        int place = place(known, more.length);
        taken += more[place] == null ? 1 : 0;
        more[place] = known;
      }
    }
    places = more;
  }
}
