package io.systole.admin.advice;

import io.systole.admin.Caller;
import io.systole.admin.agents.AgentCatalog;
import io.systole.xml.Element;

/** Sends the warnings about an accepted change to its caller. */
public record ChangeWarningSender(Caller caller, AgentCatalog agents) {

  /** Whether a change can cause a warning. Only then is the CIB read before and after it. */
  public boolean concerns(Element change) {
    return caller.takesAdvice() || MaintenanceEndWarning.isPossible(change);
  }

  public void changed(Element before, Element after) {
    if (caller.takesAdvice()) {
      ChangeWarnings.of(agents, before, after).forEach(caller.notices());
    }
    modified(before, after);
  }

  /** Warns if a change has ended maintenance and the cluster will therefore act. */
  public void modified(Element before, Element after) {
    MaintenanceEndWarning.warning(before, after).forEach(caller.notices());
  }
}
