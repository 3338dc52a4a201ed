package io.systole.conformance;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import io.systole.protocol.cib.CibEffect;
import io.systole.protocol.cib.CibEvent;
import io.systole.protocol.cib.CibState;
import io.systole.protocol.election.ElectionEffect;
import io.systole.protocol.election.ElectionEvent;
import io.systole.protocol.election.ElectionState;
import io.systole.protocol.fencing.FencingEffect;
import io.systole.protocol.fencing.FencingEvent;
import io.systole.protocol.fencing.FencingState;
import io.systole.protocol.join.JoinEffect;
import io.systole.protocol.join.JoinEvent;
import io.systole.protocol.join.JoinState;
import io.systole.protocol.nodes.NodesEffect;
import io.systole.protocol.nodes.NodesEvent;
import io.systole.protocol.nodes.NodesState;
import io.systole.protocol.operations.LedgerEffect;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.protocol.operations.LedgerState;
import io.systole.protocol.transition.TransitionEffect;
import io.systole.protocol.transition.TransitionEvent;
import io.systole.protocol.transition.TransitionState;
import java.util.Optional;
import java.util.stream.Stream;

/** The protocols whose traces can be checked against a specification. */
public enum Protocol {
  ELECTION("Election", ElectionState.class, ElectionEvent.class, ElectionEffect.class),
  JOIN("Join", JoinState.class, JoinEvent.class, JoinEffect.class),
  TRANSITION("Transition", TransitionState.class, TransitionEvent.class, TransitionEffect.class),
  CIB("Cib", CibState.class, CibEvent.class, CibEffect.class),
  FENCING("Fencing", FencingState.class, FencingEvent.class, FencingEffect.class),
  LEDGER("Ledger", LedgerState.class, LedgerEvent.class, LedgerEffect.class),
  NODES("Nodes", NodesState.class, NodesEvent.class, NodesEffect.class);

  /** The protocols for which {@code traces/suite} has examples to test other programs. */
  public static final ImmutableSet<Protocol> IN_SUITE =
      Sets.immutableEnumSet(ELECTION, JOIN, TRANSITION, CIB, FENCING);

  private final String machine;
  private final Class<?> states;
  private final Class<?> events;
  private final Class<?> effects;

  Protocol(String machine, Class<?> states, Class<?> events, Class<?> effects) {
    this.machine = machine;
    this.states = states;
    this.events = events;
    this.effects = effects;
  }

  /** Finds a protocol by the name of its machine, ignoring case. */
  public static Optional<Protocol> named(String name) {
    return Stream.of(values()).filter(one -> Ascii.equalsIgnoreCase(one.machine, name)).findFirst();
  }

  public String word() {
    return Ascii.toLowerCase(machine);
  }

  /** The name of the protocol's machine in traces. */
  public String machine() {
    return machine;
  }

  public Class<?> states() {
    return states;
  }

  public Class<?> events() {
    return events;
  }

  public Class<?> effects() {
    return effects;
  }
}
