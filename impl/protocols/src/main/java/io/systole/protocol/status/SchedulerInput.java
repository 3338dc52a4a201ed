package io.systole.protocol.status;

import com.google.common.collect.Lists;
import io.systole.cib.Cib;
import io.systole.cib.history.Claim;
import io.systole.cib.history.ClaimSection;
import io.systole.cib.history.LedgerEntry;
import io.systole.cib.history.LedgerSection;
import io.systole.xml.Element;
import java.util.Collection;
import java.util.List;

/**
 * The DC's current ledger and quorum, which replace the CIB's older values for the scheduler.
 *
 * @param quorumLost whether quorum was lost, as opposed to not reached yet. Only a lost quorum
 *     triggers the no-quorum policy {@code fence}
 */
public record SchedulerInput(
    Collection<LedgerEntry> entries, List<Claim> claims, boolean quorate, boolean quorumLost) {

  /** The CIB with this record's ledger and quorum written into it. */
  public Element writtenTo(Cib cib, NodeIds ids) {
    Element status = ClaimSection.with(LedgerSection.with(cib.status(), entries), claims);
    Element root =
        cib.root()
            .withChildren(
                Lists.transform(cib.root().children(), part -> part.is("status") ? status : part))
            .with("have-quorum", quorate ? "1" : "0")
            .with("dc-uuid", ids.of(cib, ids.self()));
    return quorumLost ? root.with("no-quorum-panic", "1") : root.without("no-quorum-panic");
  }
}
