package io.systole.protocol.attributes;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import io.systole.kernel.NodeName;
import io.systole.kernel.OmittedIfEmpty;
import io.systole.kernel.SortedCollections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * One node's copy of all node attributes. A deleted attribute stays for a while as a tombstone.
 * Tables can be merged in any order, any number of times, with the same result. Each attribute
 * counts how often it was written, and in a merge the higher count wins.
 *
 * @param marks maps each node to the sequence number of its last applied change
 * @param boots maps each cluster node to the boot during which its values were set
 * @param forgotten the highest count among the dropped tombstones. A new attribute starts above
 *     this count, so that it wins against a tombstone that a peer still has.
 */
public record AttributeTable(
    ImmutableSortedMap<AttributeKey, AttributeValue> values,
    ImmutableSortedMap<NodeName, ChangeSequenceNumber> marks,
    ImmutableSortedMap<NodeName, NodeBoot> boots,
    @OmittedIfEmpty long forgotten) {

  /** The most entries in a table, including tombstones. The controller's writes are exempt. */
  public static final int MAX_VALUES = 20_000;

  public static final AttributeTable EMPTY =
      new AttributeTable(
          ImmutableSortedMap.of(), ImmutableSortedMap.of(), ImmutableSortedMap.of(), 0);

  private static final long INFINITY = AttributeEdit.AddToValue.MAX_AMOUNT;

  public Optional<String> text(AttributeKey key) {
    return Optional.ofNullable(values.get(key)).flatMap(AttributeValue::text);
  }

  /** The attributes that have a value. */
  public ImmutableSortedMap<AttributeKey, String> texts() {
    ImmutableSortedMap.Builder<AttributeKey, String> texts = ImmutableSortedMap.naturalOrder();
    values.forEach((key, value) -> value.text().ifPresent(text -> texts.put(key, text)));
    return texts.buildOrThrow();
  }

  /** Whether and when the last change of an attribute is written to the CIB. */
  public CibWritePolicy publication(AttributeKey key) {
    return Optional.ofNullable(values.get(key))
        .map(AttributeValue::publication)
        .orElse(CibWritePolicy.UNSAID);
  }

  private CibWritePolicy inherited(AttributeKey key) {
    return text(key).isPresent() ? publication(key) : CibWritePolicy.UNSAID;
  }

  ChangeSequenceNumber mark(NodeName node) {
    return marks.getOrDefault(node, ChangeSequenceNumber.NONE);
  }

  Optional<NodeBoot> boot(NodeName node) {
    return Optional.ofNullable(boots.get(node));
  }

  AttributeTable withBoot(NodeName node, NodeBoot boot) {
    return withBoots(SortedCollections.with(boots, node, boot));
  }

  AttributeTable withBoots(ImmutableSortedMap<NodeName, NodeBoot> newBoots) {
    return new AttributeTable(values, marks, newBoots, forgotten);
  }

  ImmutableSortedMap<AttributeKey, AttributeValue> deleted() {
    return ImmutableSortedMap.copyOfSorted(Maps.filterValues(values, v -> v.text().isEmpty()));
  }

  /** The keys of deleted attributes, except those of nodes that have left and were purged. */
  public ImmutableList<AttributeKey> deletedKeys() {
    return deleted().keySet().stream()
        .filter(key -> boot(key.node()).filter(NodeBoot::purged).isEmpty())
        .collect(ImmutableList.toImmutableList());
  }

  /**
   * Drops the tombstones in {@code deleted}. An attribute that has changed meanwhile is kept.
   *
   * <p>Spec: Attributes!Forgotten.
   */
  AttributeTable forgetting(Map<AttributeKey, AttributeValue> deleted) {
    SortedMap<AttributeKey, AttributeValue> kept = new TreeMap<>(values);
    long most = forgotten;
    for (Map.Entry<AttributeKey, AttributeValue> deletion : deleted.entrySet()) {
      if (kept.remove(deletion.getKey(), deletion.getValue())) {
        most = Math.max(most, deletion.getValue().writes());
      }
    }
    return new AttributeTable(ImmutableSortedMap.copyOfSorted(kept), marks, boots, most);
  }

  /**
   * Makes an edit private (not written to the CIB) if its attribute is private. As in Pacemaker, an
   * attribute stays private even if it is deleted and set again. Peers with an older release would
   * forget that, so the edit itself must be flagged as private.
   */
  AttributeEdit withPrivacy(AttributeEdit edit) {
    CibWritePolicy hidden = new CibWritePolicy(true, Optional.empty());
    return switch (edit) {
      case AttributeEdit.SetValue set when publication(set.key()).isPrivate() ->
          new AttributeEdit.SetValue(set.key(), set.text(), set.publication().after(hidden));
      case AttributeEdit.AddToValue add when publication(add.key()).isPrivate() ->
          new AttributeEdit.AddToValue(add.key(), add.amount(), add.publication().after(hidden));
      case AttributeEdit.SetValue _,
          AttributeEdit.AddToValue _,
          AttributeEdit.DeleteValue _,
          AttributeEdit.PurgeNode _ ->
          edit;
    };
  }

  /** Merges two tables. The operation is commutative, associative and idempotent. */
  public AttributeTable merge(AttributeTable other) {
    return new AttributeTable(
        merge(values, other.values, AttributeValue::merge),
        merge(marks, other.marks, ChangeSequenceNumber::merge),
        merge(boots, other.boots, NodeBoot::merge),
        Math.max(forgotten, other.forgotten));
  }

  AttributeTable marked(NodeName node, ChangeSequenceNumber mark) {
    return new AttributeTable(values, SortedCollections.with(marks, node, mark), boots, forgotten);
  }

  boolean isFullFor(AttributeEdit edit) {
    return values.size() >= MAX_VALUES
        && switch (edit) {
          case AttributeEdit.SetValue set -> !values.containsKey(set.key());
          case AttributeEdit.AddToValue add -> !values.containsKey(add.key());
          case AttributeEdit.DeleteValue _, AttributeEdit.PurgeNode _ -> false;
        };
  }

  /**
   * Applies an edit that a node has sent. The caller must call {@link #marked} first, because this
   * method copies the edit's sequence number from the table into the new value.
   */
  AttributeTable edited(AttributeEdit edit, NodeName writer) {
    return switch (edit) {
      case AttributeEdit.SetValue set ->
          with(
              set.key(),
              Optional.of(set.text()),
              writer,
              set.publication().after(inherited(set.key())));
      case AttributeEdit.AddToValue add ->
          with(
              add.key(),
              Optional.of(sum(text(add.key()), add.amount())),
              writer,
              add.publication().after(inherited(add.key())));
      case AttributeEdit.DeleteValue delete ->
          without(delete.key(), writer, publication(delete.key()));
      case AttributeEdit.PurgeNode purge -> purged(purge.node(), writer);
    };
  }

  ImmutableSortedMap<AttributeKey, Optional<String>> changesSince(AttributeTable before) {
    ImmutableSortedMap.Builder<AttributeKey, Optional<String>> changes =
        ImmutableSortedMap.naturalOrder();
    values.forEach((key, value) -> {
      if (!value.text().equals(before.text(key))
          || !value.publication().equals(before.publication(key))) {
        changes.put(key, value.text());
      }
    });
    return changes.buildOrThrow();
  }

  private AttributeTable purged(NodeName node, NodeName writer) {
    AttributeTable table =
        boot(node).map(boot -> withBoot(node, new NodeBoot(boot.id(), true))).orElse(this);
    for (AttributeKey key : Maps.filterKeys(values, k -> k.node().equals(node)).keySet()) {
      table = table.without(key, writer, CibWritePolicy.UNSAID);
    }
    return table;
  }

  private AttributeTable without(AttributeKey key, NodeName writer, CibWritePolicy publication) {
    return text(key).isPresent() ? with(key, Optional.empty(), writer, publication) : this;
  }

  private AttributeTable with(
      AttributeKey key, Optional<String> text, NodeName writer, CibWritePolicy publication) {
    AttributeValue old = values.get(key);
    long writes = 1 + (old == null ? forgotten : old.writes());
    Optional<AttributeOrigin> origin = text.map(_ -> new AttributeOrigin(writer, mark(writer)));
    AttributeValue next = new AttributeValue(text, writes, writer, publication, origin);
    return new AttributeTable(SortedCollections.with(values, key, next), marks, boots, forgotten);
  }

  private static String sum(Optional<String> text, long amount) {
    long sum = text.map(AttributeTable::number).orElse(0L) + amount;
    if (sum >= INFINITY) {
      return "INFINITY";
    }
    return sum <= -INFINITY ? "-INFINITY" : Long.toString(sum);
  }

  private static long number(String text) {
    return switch (text) {
      case "INFINITY", "+INFINITY" -> INFINITY;
      case "-INFINITY" -> -INFINITY;
      default -> text.matches("[+-]?\\d{1,7}") ? Long.parseLong(text) : 0;
    };
  }

  private static <K extends Comparable<K>, V> ImmutableSortedMap<K, V> merge(
      ImmutableSortedMap<K, V> one, ImmutableSortedMap<K, V> other, BinaryOperator<V> merge) {
    Map<K, V> all = new TreeMap<>(one);
    other.forEach((key, value) -> all.merge(key, value, merge));
    return ImmutableSortedMap.copyOf(all);
  }
}
