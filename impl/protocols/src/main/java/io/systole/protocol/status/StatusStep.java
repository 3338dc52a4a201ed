package io.systole.protocol.status;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.cib.edit.CibEdit;
import io.systole.kernel.Draft;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import io.systole.protocol.nodes.Office;
import io.systole.protocol.planning.PlannerEvent;
import io.systole.protocol.planning.PlannerState;
import io.systole.protocol.status.ProposalQueue.Batch;
import io.systole.protocol.status.ProposalQueue.Purpose;
import java.util.Optional;

/** One step of {@link Status} while it is being taken. */
final class StatusStep {

  private final Draft<StatusState, StatusEffect> draft;
  private final Scope scope;

  StatusStep(StatusState state, Scope scope) {
    this.draft = new Draft<>(state);
    this.scope = scope;
  }

  StatusState state() {
    return draft.state();
  }

  Scope scope() {
    return scope;
  }

  StatusView view() {
    return new StatusView(state(), scope);
  }

  Cib cib() {
    return state().cib();
  }

  NodeName self() {
    return scope.settings().self();
  }

  String idOf(NodeName node) {
    return NodeIds.of(view(), node);
  }

  Optional<Office> office() {
    return scope.nodes().office();
  }

  void set(StatusState next) {
    draft.set(next);
  }

  void emit(StatusEffect effect) {
    draft.emit(effect);
  }

  void propose(Purpose purpose, ImmutableList<CibEdit> edits) {
    if (!edits.isEmpty()) {
      queue(new ProposalsEvent.EditsWanted(new Batch(purpose, scope.join().seen(), "", edits)));
    }
  }

  /** Proposes edits of the configuration, if this DC has a term. */
  void configure(ImmutableList<CibEdit> edits) {
    if (!edits.isEmpty()) {
      emit(new StatusEffect.Configure(edits));
    }
  }

  void queue(ProposalsEvent event) {
    emit(new StatusEffect.Queue(event));
  }

  void setAttribute(NodeName node, String name, Optional<String> value) {
    emit(new StatusEffect.UpdateAttribute(node, name, value));
  }

  /** Sets an attribute as the DC. The scheduler is asked once it can see the value. */
  void setBeforePlanning(NodeName node, String name, String value) {
    emit(
        new StatusEffect.Plan(
            new PlannerEvent.AttributeWanted(new PlannerState.Attribute(node, name), value)));
  }

  Step<StatusState, StatusEffect> end() {
    return draft.step();
  }
}
