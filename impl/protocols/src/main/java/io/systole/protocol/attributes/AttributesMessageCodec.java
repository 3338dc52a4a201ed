package io.systole.protocol.attributes;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.kernel.NodeName;
import io.systole.kernel.ViewId;
import io.systole.protocol.attributes.AttributeEdit.AddToValue;
import io.systole.protocol.attributes.AttributeEdit.DeleteValue;
import io.systole.protocol.attributes.AttributeEdit.PurgeNode;
import io.systole.protocol.attributes.AttributeEdit.SetValue;
import io.systole.protocol.attributes.AttributesMessage.Change;
import io.systole.protocol.attributes.AttributesMessage.Snapshot;
import io.systole.xml.Element;
import io.systole.xml.RequiredAttributes;

/** The attribute managers' messages as XML. */
public final class AttributesMessageCodec {

  private AttributesMessageCodec() {}

  public static Element encode(AttributesMessage message) {
    return switch (message) {
      case Change change ->
          Element.builder("change")
              .attribute("incarnation", change.mark().incarnation())
              .attribute("sequence", change.mark().sequence())
              .child(edit(change.edit()))
              .build();
      case Snapshot snapshot -> snapshot(snapshot);
      case AttributesMessage.Sweep sweep -> ofView("sweep", sweep.view()).build();
      case AttributesMessage.Seen seen -> ofView("seen", seen.view()).build();
    };
  }

  /**
   * Reads a message.
   *
   * @throws IllegalArgumentException if the element is not a valid message
   */
  public static AttributesMessage decode(Element element) {
    return switch (element.name()) {
      case "change" -> new Change(mark(element), edit(element));
      case "snapshot" -> new Snapshot(view(element), table(element));
      case "sweep" -> new AttributesMessage.Sweep(view(element));
      case "seen" -> new AttributesMessage.Seen(view(element));
      default ->
          throw new IllegalArgumentException(
              "<" + element.name() + "> is no message of the group attributes");
    };
  }

  private static Element edit(AttributeEdit edit) {
    return switch (edit) {
      case SetValue set ->
          set.publication().write(keyed("set", set.key())).attribute("value", set.text()).build();
      case AddToValue add ->
          add.publication()
              .write(keyed("add", add.key()))
              .attribute("amount", add.amount())
              .build();
      case DeleteValue delete -> keyed("delete", delete.key()).build();
      case PurgeNode purge -> Element.of("purge", "node", purge.node().value());
    };
  }

  private static AttributeEdit editOf(Element element) {
    return switch (element.name()) {
      case "set" ->
          new SetValue(
              key(element), RequiredAttributes.text(element, "value"), CibWritePolicy.of(element));
      case "add" ->
          new AddToValue(
              key(element),
              RequiredAttributes.number(element, "amount"),
              CibWritePolicy.of(element));
      case "delete" -> new DeleteValue(key(element));
      case "purge" -> new PurgeNode(node(element, "node"));
      default ->
          throw new IllegalArgumentException(
              "<" + element.name() + "> is no change of an attribute");
    };
  }

  private static AttributeEdit edit(Element change) {
    if (change.children().size() != 1) {
      throw new IllegalArgumentException(
          "a <change> has one edit, not " + change.children().size());
    }
    return editOf(change.children().getFirst());
  }

  private static Element.Builder ofView(String name, ViewId view) {
    return Element.builder(name)
        .attribute("view", view.digits())
        .attribute("creator", view.creator().value());
  }

  private static ViewId view(Element element) {
    return ViewId.parse(RequiredAttributes.text(element, "view"), node(element, "creator"))
        .orElseThrow(
            () -> new IllegalArgumentException("view of <" + element.name() + "> is no number"));
  }

  private static Element snapshot(Snapshot snapshot) {
    Element.Builder builder = ofView("snapshot", snapshot.view());
    if (snapshot.table().forgotten() > 0) {
      builder.attribute("forgotten", snapshot.table().forgotten());
    }
    snapshot.table().values().forEach((key, value) -> builder.child(value(key, value)));
    snapshot
        .table()
        .marks()
        .forEach((node, mark) ->
            builder.child(
                Element.builder("mark")
                    .attribute("node", node.value())
                    .attribute("incarnation", mark.incarnation())
                    .attribute("sequence", mark.sequence())
                    .build()));
    snapshot.table().boots().forEach((node, boot) -> builder.child(boot(node, boot)));
    return builder.build();
  }

  private static Element value(AttributeKey key, AttributeValue value) {
    Element.Builder builder =
        value
            .publication()
            .write(keyed("value", key))
            .attribute("writes", value.writes())
            .attribute("writer", value.writer().value())
            .attribute("value", value.text());
    value
        .origin()
        .ifPresent(origin ->
            builder
                .attribute("origin", origin.node().value())
                .attribute("incarnation", origin.mark().incarnation())
                .attribute("sequence", origin.mark().sequence()));
    return builder.build();
  }

  private static Element boot(NodeName node, NodeBoot boot) {
    return Element.of(
        "boot", "node", node.value(), "id", boot.id(), "purged", Boolean.toString(boot.purged()));
  }

  private static AttributeTable table(Element snapshot) {
    ImmutableSortedMap.Builder<AttributeKey, AttributeValue> values =
        ImmutableSortedMap.naturalOrder();
    for (Element value : snapshot.children("value")) {
      values.put(
          key(value),
          new AttributeValue(
              value.attribute("value"),
              RequiredAttributes.number(value, "writes"),
              node(value, "writer"),
              CibWritePolicy.of(value),
              value
                  .attribute("origin")
                  .map(node -> new AttributeOrigin(new NodeName(node), mark(value)))));
    }
    ImmutableSortedMap.Builder<NodeName, ChangeSequenceNumber> marks =
        ImmutableSortedMap.naturalOrder();
    for (Element mark : snapshot.children("mark")) {
      marks.put(node(mark, "node"), mark(mark));
    }
    ImmutableSortedMap.Builder<NodeName, NodeBoot> boots = ImmutableSortedMap.naturalOrder();
    for (Element boot : snapshot.children("boot")) {
      boots.put(
          node(boot, "node"),
          new NodeBoot(
              RequiredAttributes.text(boot, "id"), boot.attribute("purged", "").equals("true")));
    }
    long forgotten =
        snapshot.attribute("forgotten").isPresent()
            ? RequiredAttributes.number(snapshot, "forgotten")
            : 0;
    return new AttributeTable(
        values.buildOrThrow(), marks.buildOrThrow(), boots.buildOrThrow(), forgotten);
  }

  private static Element.Builder keyed(String name, AttributeKey key) {
    return Element.builder(name)
        .attribute("node", key.node().value())
        .attribute("name", key.name());
  }

  private static AttributeKey key(Element element) {
    return new AttributeKey(node(element, "node"), RequiredAttributes.text(element, "name"));
  }

  private static ChangeSequenceNumber mark(Element element) {
    return new ChangeSequenceNumber(
        RequiredAttributes.number(element, "incarnation"),
        RequiredAttributes.number(element, "sequence"));
  }

  private static NodeName node(Element element, String attribute) {
    return new NodeName(RequiredAttributes.text(element, attribute));
  }
}
