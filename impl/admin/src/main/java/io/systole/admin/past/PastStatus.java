package io.systole.admin.past;

import io.systole.admin.AdminException;
import io.systole.admin.problems.StatusReport;
import io.systole.node.snapshots.Snapshot;
import java.util.List;

/** The status of the cluster at an earlier time, without the reports of the daemons. */
public record PastStatus(Moment moment, StatusReport status) {

  public static PastStatus of(PastSnapshot past) throws AdminException {
    Snapshot snapshot = past.snapshot();
    return new PastStatus(
        past.moment(List.of()), StatusReport.at(snapshot.cib(), snapshot.summary().nowSeconds()));
  }
}
