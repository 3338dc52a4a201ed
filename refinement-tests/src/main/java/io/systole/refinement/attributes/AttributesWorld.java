package io.systole.refinement.attributes;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.kernel.Step;
import io.systole.protocol.attributes.AttributesEffect;
import io.systole.protocol.attributes.AttributesEvent;
import io.systole.protocol.attributes.AttributesMessage;
import io.systole.protocol.attributes.AttributesState;
import io.systole.refinement.bus.Bus;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** One state of the attribute managers. The components are the variables of the specification. */
record AttributesWorld(
    ImmutableSortedMap<NodeName, Manager> nodes, int asked, Bus<AttributesMessage> bus) {

  /**
   * One process with its clients.
   *
   * @param known the text that its subscribers have
   * @param open the handles of the clients that await an answer
   */
  record Manager(
      AttributesState state, Optional<String> known, ImmutableSortedSet<Long> open, int answers) {

    static Manager started(NodeName self, long incarnation, String boot) {
      return new Manager(
          AttributesState.initial(self, incarnation, boot),
          Optional.empty(),
          ImmutableSortedSet.of(),
          0);
    }
  }

  Manager node(NodeName name) {
    return Objects.requireNonNull(nodes.get(name));
  }

  AttributesWorld with(NodeName name, Manager manager) {
    return new AttributesWorld(SortedCollections.with(nodes, name, manager), asked, bus);
  }

  AttributesWorld with(Bus<AttributesMessage> newBus) {
    return new AttributesWorld(nodes, asked, newBus);
  }

  /** The world after a node has taken a step, with its effects carried out. */
  AttributesWorld after(
      NodeName self, AttributesEvent event, Step<AttributesState, AttributesEffect> step) {
    Optional<String> known = node(self).known();
    Set<Long> open = new TreeSet<>(node(self).open());
    int answers = node(self).answers();
    int nowAsked = asked;
    Bus<AttributesMessage> sent = bus;
    if (event instanceof AttributesEvent.ChangeRequested request) {
      open.add(request.handle());
      nowAsked++;
    }
    for (AttributesEffect effect : step.effects()) {
      switch (effect) {
        case AttributesEffect.Multicast multicast -> sent = sent.send(self, multicast.message());
        case AttributesEffect.NotifySubscribers changed -> known = changed.text();
        case AttributesEffect.ReplyToClient reply -> {
          open.remove(reply.handle());
          answers++;
        }
      }
    }
    Manager manager = new Manager(step.state(), known, ImmutableSortedSet.copyOf(open), answers);
    return new AttributesWorld(SortedCollections.with(nodes, self, manager), nowAsked, sent);
  }
}
