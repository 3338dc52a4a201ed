package io.systole.cib.store;

import com.google.common.collect.ImmutableList;
import io.systole.cib.lineage.StoredCib;
import java.util.Optional;

/** The result of loading the CIB from disk at startup. */
public sealed interface LoadResult {

  /**
   * The folder could be read.
   *
   * @param stored the content of the newest intact file; empty if no file is intact
   * @param damaged the damaged files that are newer than {@code stored}. They were renamed, and the
   *     changes in them must come from other nodes
   */
  record Loaded(Optional<StoredCib> stored, ImmutableList<Damage> damaged) implements LoadResult {}

  /**
   * The folder could not be read, or a damaged file could not be renamed.
   *
   * @param reason a message that names the folder and the cause
   */
  record Failed(String reason, String remedy) implements LoadResult {}

  /** A damaged file, which was renamed to {@code keptAs}. */
  record Damage(String file, String keptAs, String reason) {}
}
