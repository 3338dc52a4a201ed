package io.systole.coordination.store;

import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import io.systole.coordination.wire.StoreWire.Application;
import io.systole.coordination.wire.StoreWire.StoreLimits;
import java.util.List;
import java.util.Optional;

/**
 * Assigns each key to an application, which is named by a prefix. The longest configured prefix
 * counts. Any other key belongs to its first folder, such as {@code /registry/} or {@code backup/}.
 * The keys without a folder are one application, with the empty prefix.
 */
public record ApplicationPrefixes(StoreLimits limits) {
  static final ApplicationPrefixes NONE = new ApplicationPrefixes(StoreLimits.getDefaultInstance());

  /** A key whose first folder name is longer than this counts as having no folder. */
  private static final int MAX_FOLDER_BYTES = 256;

  /**
   * Whether a command has set the store's limits. Until then, the store behaves as in older
   * releases (journal format 1).
   */
  public boolean areConfigured() {
    return limits.getMaxBytes() > 0;
  }

  /** The application to which a key belongs, identified by its prefix. */
  public ByteString of(ByteString key) {
    ByteString longest = ByteString.EMPTY;
    for (Application one : limits.getApplicationsList()) {
      if (one.getPrefix().size() > longest.size() && key.startsWith(one.getPrefix())) {
        longest = one.getPrefix();
      }
    }
    return longest.isEmpty() ? folder(key) : longest;
  }

  public Optional<Application> named(ByteString prefix) {
    return limits.getApplicationsList().stream()
        .filter(one -> one.getPrefix().equals(prefix))
        .findFirst();
  }

  /** The application of all keys in a range; empty if they may belong to several applications. */
  Optional<ByteString> owning(KeyRange range) {
    ByteString first = of(range.from());
    boolean alone =
        !first.isEmpty()
            && range.isBelow(first)
            && prefixes().stream()
                .noneMatch(other -> other.size() > first.size() && range.meets(other));
    return alone || range.end().isEmpty() ? Optional.of(first) : Optional.empty();
  }

  List<ByteString> prefixes() {
    return Lists.transform(limits.getApplicationsList(), Application::getPrefix);
  }

  private static ByteString folder(ByteString key) {
    for (int at = 1; at < Math.min(key.size(), MAX_FOLDER_BYTES); at++) {
      if (key.byteAt(at) == '/') {
        // A substring would keep the whole key in memory.
        return ByteString.copyFrom(key.substring(0, at + 1).toByteArray());
      }
    }
    return ByteString.EMPTY;
  }
}
