package io.systole.node.snapshots;

import io.systole.cib.options.ClusterOption;
import java.util.Optional;
import java.util.stream.Stream;

/** The kinds of snapshots. A node keeps a bounded number of each. */
public enum SnapshotKind {
  /** The input of a plan that found a fault which an administrator must correct. */
  ERROR("pe-error", ClusterOption.PE_ERROR_SERIES_MAX),
  /** The input of a plan that reacts to a lost node or a failed resource. */
  WARNING("pe-warn", ClusterOption.PE_WARN_SERIES_MAX),
  /** The input of a plan that has actions, but gives no cause for an error or a warning. */
  INPUT("pe-input", ClusterOption.PE_INPUT_SERIES_MAX),
  /** A copy of the CIB that every node saves after a change. This kind belongs to no plan. */
  STATE("state", ClusterOption.PE_INPUT_SERIES_MAX);

  private final String word;
  private final ClusterOption limit;

  SnapshotKind(String word, ClusterOption limit) {
    this.word = word;
    this.limit = limit;
  }

  /** The prefix of the names of this kind's files, such as {@code pe-input}. */
  public String word() {
    return word;
  }

  /** The option that limits the number of snapshots in this series; -1 means no limit. */
  public ClusterOption limit() {
    return limit;
  }

  static Optional<SnapshotKind> of(String word) {
    return Stream.of(values()).filter(one -> one.word.equals(word)).findFirst();
  }
}
