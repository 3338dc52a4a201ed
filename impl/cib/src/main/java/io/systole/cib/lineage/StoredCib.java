package io.systole.cib.lineage;

import io.systole.cib.Cib;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.OmittedIfEmpty;
import java.util.Optional;

/**
 * The part of the CIB that a replica keeps on stable storage. It has no status, because the nodes
 * report their resources again after a restart. Therefore num_updates is 0.
 *
 * @param term the epoch in which the configuration was last changed or adopted by all members
 * @param seen the greatest epoch that the replica has taken part in; at least {@code term}
 * @param lineage empty if the configuration was never changed without a majority of the votes
 */
public record StoredCib(
    Cib cib, Epoch term, Epoch seen, @OmittedIfEmpty Optional<Lineage> lineage) {

  /** An epoch that is older than the epoch of every coordinator. */
  public static final Epoch BEFORE_ALL = new Epoch(0, new NodeName("none"));

  /** The state of a replica that was never in a cluster. */
  public static final StoredCib NOTHING = new StoredCib(Cib.empty(), BEFORE_ALL, BEFORE_ALL);

  public StoredCib {
    cib = cib.withoutStatus();
  }

  public StoredCib(Cib cib, Epoch term, Epoch seen) {
    this(cib, term, seen, Optional.empty());
  }
}
