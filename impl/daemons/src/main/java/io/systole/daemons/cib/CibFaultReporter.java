package io.systole.daemons.cib;

import com.google.common.base.Ascii;
import io.systole.cib.Cib;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;

/**
 * Reports to the controller what the CIB itself does not show: refused changes whose clients wait,
 * a disk fault, and configurations that were set aside. Only the CIB manager's loop may use this.
 */
final class CibFaultReporter {

  /** The length limit of a list sent to the controller, since it ends up in a node attribute. */
  private static final int MAX_LIST_CHARACTERS = 1000;

  private static final Element NONE = Element.of("notices");

  private final CibClients clients;
  private final RefusedChangeTracker held;
  private Element last = NONE;

  CibFaultReporter(CibClients clients, RefusedChangeTracker held) {
    this.clients = clients;
    this.held = held;
  }

  /** Brings a newly subscribed controller up to date. */
  void subscribed(Cib cib, CibWriteMonitor disk) {
    if (held.any()) {
      clients.notifyController(held.event(), cib);
    }
    if (disk.fault().isPresent()) {
      diskChanged(cib, disk);
    }
    if (!last.equals(NONE)) {
      clients.notifyController(last, cib);
    }
  }

  void diskChanged(Cib cib, CibWriteMonitor disk) {
    clients.notifyController(CibMessages.diskState(disk.fault()), cib);
  }

  /** Notifies the controller of news about refused changes and set-aside configurations. */
  void update(Cib cib, List<String> aside) {
    held.news(cib).ifPresent(event -> clients.notifyController(event, cib));
    Element notices =
        NONE.toBuilder()
            .attribute("waiting", list(held.waiters()))
            .attribute("set-aside", list(aside))
            .build();
    if (!notices.equals(last)) {
      last = notices;
      clients.notifyController(notices, cib);
    }
  }

  private static Optional<String> list(List<String> items) {
    return Optional.of(Ascii.truncate(String.join(", ", items), MAX_LIST_CHARACTERS, "..."))
        .filter(text -> !text.isEmpty());
  }
}
