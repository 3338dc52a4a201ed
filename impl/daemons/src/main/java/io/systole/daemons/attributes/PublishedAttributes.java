package io.systole.daemons.attributes;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.daemons.runtime.EventLoop;
import io.systole.protocol.attributes.AttributeKey;
import io.systole.protocol.attributes.AttributeTable;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * The attributes that subscribers, and thus the CIB, receive. Private attributes are left out. If
 * an attribute has a delay, the changes on all nodes within that delay are published together. So
 * no resource moves when the nodes notice the same fault one after another. Only the role's event
 * loop may use this.
 */
final class PublishedAttributes {

  private final EventLoop loop;
  private final Supplier<AttributeTable> table;
  private final BiConsumer<AttributeKey, Optional<String>> subscribers;
  private final SortedMap<AttributeKey, String> published = new TreeMap<>();
  private final Map<String, Set<AttributeKey>> heldByName = new HashMap<>();

  PublishedAttributes(
      EventLoop loop,
      Supplier<AttributeTable> table,
      BiConsumer<AttributeKey, Optional<String>> subscribers) {
    this.loop = loop;
    this.table = table;
    this.subscribers = subscribers;
  }

  ImmutableSortedMap<AttributeKey, String> texts() {
    return ImmutableSortedMap.copyOfSorted(published);
  }

  void changed(AttributeKey key) {
    long delayMillis = table.get().publication(key).delayMillis().orElse(0L);
    if (delayMillis == 0) {
      publish(key);
      return;
    }
    Set<AttributeKey> held = heldByName.computeIfAbsent(key.name(), _ -> new TreeSet<>());
    if (held.isEmpty()) {
      var _ =
          loop.after(
              Duration.ofMillis(delayMillis),
              "delay of an attribute",
              () -> {
                heldByName.remove(key.name());
                held.forEach(this::publish);
              });
    }
    held.add(key);
  }

  /** Sends the attribute's present value to the subscribers, without the attribute's delay. */
  void publish(AttributeKey key) {
    AttributeTable now = table.get();
    Optional<String> text = now.publication(key).isPrivate() ? Optional.empty() : now.text(key);
    String old = text.isPresent() ? published.put(key, text.get()) : published.remove(key);
    if (!text.equals(Optional.ofNullable(old))) {
      subscribers.accept(key, text);
    }
  }
}
