package io.systole.daemons.attributes;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import io.systole.cib.PromotionAttributes;
import io.systole.cluster.EngineListener;
import io.systole.daemons.runtime.BootIdForAttributes;
import io.systole.daemons.runtime.EngineLink;
import io.systole.daemons.runtime.MachineShell;
import io.systole.daemons.runtime.MessageTraceLabels;
import io.systole.daemons.runtime.RoleContext;
import io.systole.daemons.runtime.RoleException;
import io.systole.daemons.runtime.Subscribers;
import io.systole.ipc.ConnectedClient;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcRequest;
import io.systole.kernel.MessageId;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import io.systole.kernel.StepCause;
import io.systole.kernel.View;
import io.systole.node.config.NodeConfiguration;
import io.systole.protocol.attributes.AttributeEdit;
import io.systole.protocol.attributes.AttributeKey;
import io.systole.protocol.attributes.AttributeTable;
import io.systole.protocol.attributes.AttributesEffect;
import io.systole.protocol.attributes.AttributesEvent;
import io.systole.protocol.attributes.AttributesInvariants;
import io.systole.protocol.attributes.AttributesMachine;
import io.systole.protocol.attributes.AttributesMessage;
import io.systole.protocol.attributes.AttributesMessageCodec;
import io.systole.protocol.attributes.AttributesRefusal;
import io.systole.protocol.attributes.AttributesState;
import io.systole.protocol.attributes.CibWritePolicy;
import io.systole.protocol.attributes.DeletedAttributeSweeper;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The running attribute manager. Only the role's event loop may use it. */
final class AttributeManager {

  private static final String GROUP = "attributes";

  private final RoleContext context;
  private final MachineShell<AttributesState, AttributesEvent, AttributesEffect> machine;
  private final EngineLink engine;
  private final Subscribers subscribers = new Subscribers();
  private final Map<Long, Waiting> waiting = new HashMap<>();
  private final PublishedAttributes published;

  /**
   * Subscribe requests that wait until the other nodes' attributes have arrived. A DC that received
   * an incomplete list of attributes would delete the missing ones from the CIB.
   */
  private final List<IpcRequest> subscribing = new ArrayList<>();

  private boolean wasSynchronised;
  private boolean merging;

  private boolean sweepRequested;

  private long handles;

  /** A pending request, and the element name of its success reply. */
  private record Waiting(IpcRequest request, String done) {}

  AttributeManager(RoleContext context) throws RoleException {
    this.context = context;
    this.machine =
        MachineShell.open(
            context,
            new MachineShell.Parts<>(
                "Attributes",
                new AttributesMachine(),
                AttributesState.initial(
                    context.node(), context.incarnation(), BootIdForAttributes.of(context)),
                AttributesInvariants.ALL),
            this::perform);
    this.published =
        new PublishedAttributes(
            context.loop(),
            () -> machine.state().table(),
            (key, text) -> subscribers.publish(told("attribute-changed", key, text)));
    this.engine = EngineLink.open(context, ImmutableMap.of(GROUP, new Members()));
  }

  void stop() {
    engine.close();
  }

  void closed(ConnectedClient peer) {
    subscribers.remove(peer);
    subscribing.removeIf(request -> request.peer().equals(peer));
  }

  void requested(IpcRequest request) {
    Element body = request.body();
    try {
      switch (body.name()) {
        case "update" -> update(request, body);
        case "purge" -> change(request, new AttributeEdit.PurgeNode(node(body)), "purged");
        case "attributes" -> request.reply(listed(body));
        case "subscribe" -> {
          subscribing.add(request);
          admitSubscribers();
        }
        default -> request.fail(IpcError.unknownRequest(AttributesRole.NAME, body.name()));
      }
    } catch (IllegalArgumentException e) {
      request.fail(IpcError.badRequest(String.valueOf(e.getMessage())));
    }
  }

  private void update(IpcRequest request, Element body) {
    AttributeKey key = new AttributeKey(node(body), body.attribute("name", ""));
    change(
        request,
        AttributeEdit.parse(key, body.attribute("value"), CibWritePolicy.of(body)),
        "updated");
    PromotionAttributes.ofScore(key.name()).ifPresent(resource -> endHold(key.node(), resource));
  }

  /** Deletes the attribute {@code #hold-RSC}, a temporary substitute for a promotion score. */
  private void endHold(NodeName node, String resource) {
    AttributeKey hold = new AttributeKey(node, PromotionAttributes.hold(resource));
    if (machine.state().table().text(hold).isPresent()) {
      AttributeEdit removal = AttributeEdit.parse(hold, Optional.empty(), CibWritePolicy.UNSAID);
      // This step is refused if too many changes are pending. The next call then tries again.
      machine.step(
          new AttributesEvent.ChangeRequested(++handles, removal), new StepCause.Local("score"));
    }
  }

  private static NodeName node(Element body) {
    return new NodeName(body.attribute("node", ""));
  }

  private void change(IpcRequest request, AttributeEdit edit, String done) {
    long handle = ++handles;
    waiting.put(handle, new Waiting(request, done));
    boolean essential = request.body().attribute("essential", "").equals("true");
    Step<AttributesState, AttributesEffect> step =
        machine.step(
            new AttributesEvent.ChangeRequested(handle, edit, essential),
            new StepCause.Local("client"));
    if (step.refusal().isPresent()) {
      waiting.remove(handle);
      request.fail(
          new IpcError(
              "too-many-changes",
              machine.state().pending().size() + " changes wait to be sent to the other nodes",
              "wait until they are, and ask again"));
    }
  }

  private void admitSubscribers() {
    wasSynchronised |= machine.state().isSynchronised();
    if (wasSynchronised) {
      for (IpcRequest request : subscribing) {
        subscribers.add(request.peer());
        request.reply(all(published.texts()));
      }
      subscribing.clear();
    }
  }

  private Element listed(Element request) {
    AttributeTable table = machine.state().table();
    Element.Builder listed = all(table.texts()).toBuilder();
    if (request.attribute("deleted", "").equals("true")) {
      table.deletedKeys().forEach(key -> listed.child(told("attribute", key, Optional.empty())));
    }
    return listed.build();
  }

  private void sweepIfDue() {
    List<NodeName> configured =
        Lists.transform(context.configuration().engine().members(), NodeConfiguration.Member::node);
    if (!sweepRequested && DeletedAttributeSweeper.isDue(machine.state(), configured)) {
      sweepRequested = true;
      machine.step(new AttributesEvent.SweepRequested(), new StepCause.Local("deletions"));
    }
  }

  private Element all(Map<AttributeKey, String> texts) {
    AttributesState state = machine.state();
    Element.Builder all =
        Element.builder("attributes")
            .attribute("synchronised", Boolean.toString(state.isSynchronised()));
    texts.forEach((key, text) -> all.child(told("attribute", key, Optional.of(text))));
    return all.build();
  }

  private static Element told(String word, AttributeKey key, Optional<String> text) {
    return Element.builder(word)
        .attribute("node", key.node().value())
        .attribute("name", key.name())
        .attribute("value", text)
        .build();
  }

  private void perform(AttributesEffect effect, Optional<MessageId> id) {
    switch (effect) {
      case AttributesEffect.Multicast multicast ->
          engine.multicast(
              GROUP,
              MessageTraceLabels.put(
                  id.orElseThrow(), AttributesMessageCodec.encode(multicast.message())));
      case AttributesEffect.ReplyToClient reply -> answer(reply);
      case AttributesEffect.NotifySubscribers changed -> {
        // An attribute can have a delay, which applies only to new changes. A peer's snapshot has
        // older values, which the CIB may already show. So pass those on without the delay.
        if (merging) {
          published.publish(changed.key());
        } else {
          published.changed(changed.key());
        }
      }
    }
  }

  private void answer(AttributesEffect.ReplyToClient reply) {
    Waiting asked = waiting.remove(reply.handle());
    if (asked == null) {
      return;
    }
    Optional<AttributesRefusal> refusal = reply.refusal();
    if (refusal.isEmpty()) {
      asked.request().reply(Element.of(asked.done()));
    } else {
      asked
          .request()
          .fail(
              new IpcError(
                  "too-many-attributes",
                  "there are " + AttributeTable.MAX_VALUES + " attributes already",
                  "delete those that are no longer used"));
    }
  }

  private final class Members implements EngineListener {

    @Override
    public void viewChanged(View view) {
      sweepRequested = false;
      machine.step(new AttributesEvent.ViewChanged(view), new StepCause.Local("view"));
    }

    @Override
    public void delivered(NodeName sender, Element message) {
      AttributesMessage decoded;
      try {
        decoded = AttributesMessageCodec.decode(message);
      } catch (IllegalArgumentException e) {
        context.log().warning(sender + " sent an invalid message: " + e.getMessage());
        return;
      }
      merging = decoded instanceof AttributesMessage.Snapshot;
      machine.step(
          new AttributesEvent.MessageDelivered(sender, decoded),
          MessageTraceLabels.cause(sender, message));
      admitSubscribers();
      sweepRequested &= !(decoded instanceof AttributesMessage.Sweep);
      sweepIfDue();
    }

    @Override
    public void disconnected(String reason) {
      context.fatal(new RoleException("cut off from the other attribute managers: " + reason));
    }
  }
}
