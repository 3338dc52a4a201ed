package io.systole.admin.change;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.Session;
import io.systole.admin.access.CibAccess;
import io.systole.cib.CibChange;
import io.systole.cib.CibEdit;
import io.systole.cib.CibEditCodec;
import io.systole.cib.CibVersion;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;

/**
 * The CIB that an action works on.
 *
 * @param cib as it was read before the action
 */
public record Target(Session session, CibAccess access, Element cib) {

  /** The CIB that the session's environment names. */
  public static Target of(Session session) throws AdminException {
    CibAccess access = session.cib();
    return new Target(session, access, access.query(""));
  }

  /** Whether a cluster acts on the edits, so that an action can wait for it. */
  public boolean isRunning() {
    return access.isLive() && !(access instanceof MemoryCib);
  }

  /** The same CIB, read again. */
  public Target again() throws AdminException {
    return new Target(session, access, access.query(""));
  }

  /** Makes edits, or fails with the kind {@code OLD} if the configuration has changed meanwhile. */
  public CibVersion applyIfUnchanged(List<CibEdit> edits) throws AdminException {
    // Access lists may hide the version.
    Optional<CibVersion> seen =
        CibVersion.parse(
            cib.attribute("admin_epoch", "") + "." + cib.attribute("epoch", "") + ".0");
    if (edits.isEmpty()) {
      return seen.orElse(CibVersion.ZERO);
    }
    CibChange change = CibChange.of(ImmutableList.copyOf(edits));
    return versionOf(access.change(CibEditCodec.write(seen.map(change::boundTo).orElse(change))));
  }

  /** The version in the answer to a change. */
  public static CibVersion versionOf(Element changed) {
    return CibVersion.parse(changed.attribute("version", "")).orElse(CibVersion.ZERO);
  }
}
