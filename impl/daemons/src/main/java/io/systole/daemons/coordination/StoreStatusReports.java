package io.systole.daemons.coordination;

import com.google.common.base.Ascii;
import com.google.common.collect.Ordering;
import com.google.common.collect.Sets;
import com.google.protobuf.ByteString;
import io.systole.coordination.StoreHealth;
import io.systole.coordination.store.Quotas;
import io.systole.coordination.store.Store;
import io.systole.coordination.wire.StoreWire.Application;
import io.systole.coordination.wire.StoreWire.LeaseRecord;
import io.systole.xml.Element;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Builds the reports on the store's status and on its usage by applications. */
final class StoreStatusReports {
  /** The most applications, and the most kinds of leases, that a report lists. */
  private static final int MAX_ROWS = 64;

  private StoreStatusReports() {}

  static Element status(StoreHealth condition, Store store) {
    Element.Builder status =
        Element.builder("store")
            .attribute("revision", store.revision())
            .attribute("keys", store.keys().size())
            .attribute("leases", store.leases().size())
            .attribute("bytes", store.bytes())
            .attribute("max-bytes", store.room().maxBytes())
            .attribute("history-bytes", store.history().bytes());
    condition.leader().ifPresent(node -> status.attribute("leader", node.value()));
    condition
        .waiting()
        .ifPresent(why ->
            status.child(Element.of("waiting", "reason", word(why.reason()), "text", why.text())));
    for (StoreHealth.Replica one : condition.replicas()) {
      status.child(
          Element.builder("replica")
              .attributes("node", one.node().value(), "standing", word(one.standing()))
              .attribute("term", one.term())
              .attribute("index", one.index())
              .attribute("revision", one.revision())
              .attribute("lag", one.lag())
              .attribute("bytes", one.bytes())
              .build());
    }
    condition.members().forEach(node -> status.child(Element.of("member", "node", node.value())));
    status.attribute("changing", Boolean.toString(condition.changing()));
    condition.warnings().forEach(text -> status.child(Element.of("warning", "text", text)));
    return status.build();
  }

  /** Reports who uses the store. It is slow for a large store, so keep it off the event loop. */
  static Element usage(Store store) {
    Element.Builder usage = Element.builder("usage");
    Quotas room = store.room();
    Set<ByteString> prefixes =
        Sets.union(room.used().keySet(), store.history().shares().byApplication().keySet());
    Ordering<ByteString> bySize = Ordering.from(Comparator.comparingLong(room::usedBy));
    for (ByteString prefix : bySize.greatestOf(prefixes, MAX_ROWS)) {
      usage.child(
          Element.builder("application")
              .attribute("prefix", StoreClientRequests.text(prefix))
              .attribute("bytes", room.usedBy(prefix))
              .attribute(
                  "max-bytes",
                  room.applications().named(prefix).map(Application::getMaxBytes).orElse(0L))
              .attribute("history-bytes", store.history().shares().of(prefix).bytes())
              .build());
    }
    Set<List<Object>> kinds = new HashSet<>();
    store.leases().values().stream()
        .filter(lease -> !store.keysOf(lease.getId()).isEmpty())
        .sorted(Comparator.comparingLong(LeaseRecord::getSeconds))
        .map(lease -> Map.entry(lease.getSeconds(), store.keysOf(lease.getId()).first()))
        .filter(held -> kinds.add(List.of(held.getKey(), parent(held.getValue()))))
        .limit(MAX_ROWS)
        .forEach(held ->
            usage.child(
                Element.builder("held")
                    .attribute("key", StoreClientRequests.text(held.getValue()))
                    .attribute("seconds", held.getKey())
                    .build()));
    return usage.build();
  }

  static String word(Enum<?> constant) {
    return Ascii.toLowerCase(constant.name()).replace('_', '-');
  }

  private static ByteString parent(ByteString key) {
    int end = key.size();
    while (end > 0 && key.byteAt(end - 1) != '/') {
      end--;
    }
    return key.substring(0, end);
  }
}
