package io.systole.daemons.cib;

import com.google.common.base.Ascii;
import io.systole.cib.Cib;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;

/**
 * Sends the controller the facts of the replica that are not in the CIB: held changes, the disk's
 * fault, and configurations that are set aside. Only the CIB manager's loop may use this.
 */
final class ControllerNotices {

  /** The length limit of a list in a notice, since a node attribute has to carry the list. */
  private static final int MAX_LIST_CHARACTERS = 1000;

  private static final Element NONE = Element.of("notices");

  private final CibClients clients;
  private final RefusedChangeTracker held;
  private Element last = NONE;

  ControllerNotices(CibClients clients, RefusedChangeTracker held) {
    this.clients = clients;
    this.held = held;
  }

  /** Sends a newly subscribed controller any held changes, disk fault and other notices. */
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

  /** Notifies the controller if the held changes or the set-aside configurations changed. */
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
