package io.systole.refinement.attributes;

import io.systole.conformance.binding.NodeNumbering;
import io.systole.conformance.tla.Tla;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import io.systole.protocol.attributes.AttributeEdit;
import io.systole.protocol.attributes.AttributeOrigin;
import io.systole.protocol.attributes.AttributeTable;
import io.systole.protocol.attributes.AttributeValue;
import io.systole.protocol.attributes.AttributesEvent;
import io.systole.protocol.attributes.AttributesMessage;
import io.systole.protocol.attributes.AttributesState;
import io.systole.protocol.attributes.ChangeSequenceNumber;
import io.systole.protocol.attributes.NodeBoot;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * States and messages of an attribute manager, as {@code spec/attributes/AttributesNode} has them.
 */
record AttributesBinding(NodeNumbering names) {

  Tla state(AttributesState state) {
    AttributesState.Gathering gathering = state.gathering();
    return Tla.record(
        "inc", Tla.of(state.incarnation()),
        "view", gathering.view().map(this::view).orElse(Tla.tuple()),
        "awaited", names.nodes(gathering.awaited()),
        "snapshots", map(gathering.snapshots(), names::node, this::table),
        "waiting", Tla.tuple(gathering.waiting().stream().map(this::arrived).toList()),
        "table", table(state.table()),
        "sweep", state.sweep().map(this::sweep).orElse(Tla.tuple()),
        "pending", map(state.pending(), Tla::of, this::request),
        "sequence", Tla.of(state.sequence()));
  }

  Tla message(AttributesMessage message) {
    Tla type = Tla.of(message.getClass().getSimpleName());
    return switch (message) {
      case AttributesMessage.Snapshot(ViewId view, AttributeTable table) ->
          Tla.record("type", type, "view", names.view(view), "table", table(table));
      case AttributesMessage.Change(ChangeSequenceNumber mark, AttributeEdit edit) ->
          Tla.record("type", type, "mark", mark(mark), "edit", edit(edit));
      case AttributesMessage.Sweep(ViewId view) ->
          Tla.record("type", type, "view", names.view(view));
      case AttributesMessage.Seen(ViewId view) ->
          Tla.record("type", type, "view", names.view(view));
    };
  }

  static Tla text(Optional<String> text) {
    return Tla.of(text.map(Long::parseLong).orElse(-1L));
  }

  static <K, V> Tla map(Map<K, V> map, Function<K, Tla> keys, Function<V, Tla> values) {
    Map<Tla, Tla> pairs = new TreeMap<>();
    map.forEach((key, value) -> pairs.put(keys.apply(key), values.apply(value)));
    return Tla.function(pairs);
  }

  private Tla view(View view) {
    return Tla.record("id", names.view(view.id()), "members", names.nodes(view.members()));
  }

  private Tla arrived(AttributesState.Arrived arrived) {
    return Tla.record("from", names.node(arrived.sender()), "change", message(arrived.change()));
  }

  private Tla request(AttributesEvent.ChangeRequested request) {
    return Tla.record("handle", Tla.of(request.handle()), "edit", edit(request.edit()));
  }

  private Tla table(AttributeTable table) {
    return Tla.record(
        "values", map(table.values(), key -> names.node(key.node()), this::value),
        "marks", map(table.marks(), names::node, AttributesBinding::mark),
        "boots", map(table.boots(), names::node, AttributesBinding::boot),
        "forgotten", Tla.of(table.forgotten()));
  }

  private Tla sweep(AttributesState.Sweeping sweep) {
    return Tla.record(
        "awaited", names.nodes(sweep.awaited()),
        "deleted", map(sweep.deleted(), key -> names.node(key.node()), this::value));
  }

  private Tla value(AttributeValue value) {
    return Tla.record(
        "text", text(value.text()),
        "writes", Tla.of(value.writes()),
        "writer", names.node(value.writer()),
        "origin",
            Tla.record(
                "node", value.origin().map(origin -> names.node(origin.node())).orElse(Tla.of(0)),
                "mark",
                    mark(
                        value
                            .origin()
                            .map(AttributeOrigin::mark)
                            .orElse(new ChangeSequenceNumber(0, 0)))));
  }

  private static Tla mark(ChangeSequenceNumber mark) {
    return Tla.tuple(Tla.of(mark.incarnation()), Tla.of(mark.sequence()));
  }

  private static Tla boot(NodeBoot boot) {
    return Tla.record("id", Tla.of(Long.parseLong(boot.id())), "purged", Tla.of(boot.purged()));
  }

  private Tla edit(AttributeEdit edit) {
    return switch (edit) {
      case AttributeEdit.SetValue set -> edit(edit, set.key().node(), Long.parseLong(set.text()));
      case AttributeEdit.AddToValue add -> edit(edit, add.key().node(), add.amount());
      case AttributeEdit.DeleteValue delete -> edit(edit, delete.key().node(), 0);
      case AttributeEdit.PurgeNode purge -> edit(edit, purge.node(), 0);
    };
  }

  private Tla edit(AttributeEdit edit, NodeName key, long amount) {
    return Tla.record(
        "op", Tla.of(edit.getClass().getSimpleName()),
        "key", names.node(key),
        "amount", Tla.of(amount));
  }
}
