package io.systole.cluster.group;

import static io.systole.kernel.Invariants.invariant;

import io.systole.cluster.group.ProcessGroupState.Phase.Agreed;
import io.systole.cluster.group.ProcessGroupState.Phase.Lost;
import io.systole.cluster.group.ProcessGroupState.Phase.Starting;
import io.systole.cluster.group.ProcessGroupState.Phase.Transferring;
import io.systole.kernel.Invariants;

/** The invariants of {@link ProcessGroupState}. */
public final class ProcessGroupInvariants {

  public static final Invariants<ProcessGroupState> ALL =
      Invariants.of(
          invariant("SerialsAreUsedOnce", ProcessGroupInvariants::serialsAreUsedOnce),
          invariant("MembersAreNodes", ProcessGroupInvariants::membersAreNodes),
          invariant("MembersAreOfTheirNodes", ProcessGroupInvariants::membersAreOfTheirNodes),
          invariant("AnnouncersAreNodes", ProcessGroupInvariants::announcersAreNodes),
          invariant("ATransferThatLastsLacksANode", ProcessGroupInvariants::transferLacksANode),
          invariant("NothingWaitsInAgreement", ProcessGroupInvariants::nothingWaitsInAgreement),
          invariant("ChangesAreCounted", ProcessGroupInvariants::changesAreCounted),
          invariant("ALostNodeHasNoMembers", ProcessGroupInvariants::lostHasNoMembers));

  private ProcessGroupInvariants() {}

  private static boolean serialsAreUsedOnce(ProcessGroupState state) {
    return state.local().values().stream().allMatch(serial -> serial < state.nextSerial())
        && state.local().values().stream().distinct().count() == state.local().size();
  }

  private static boolean membersAreNodes(ProcessGroupState state) {
    return !(state.phase() instanceof Agreed agreed)
        || state.members().values().stream()
            .allMatch(group -> agreed.view().nodes().containsAll(group.keySet()));
  }

  private static boolean membersAreOfTheirNodes(ProcessGroupState state) {
    return state.members().values().stream()
        .flatMap(group -> group.entrySet().stream())
        .allMatch(member ->
            Long.valueOf(member.getValue().incarnation())
                .equals(state.incarnations().get(member.getKey())));
  }

  private static boolean announcersAreNodes(ProcessGroupState state) {
    return !(state.phase() instanceof Transferring transferring)
        || transferring.view().nodes().containsAll(transferring.announced().keySet());
  }

  private static boolean transferLacksANode(ProcessGroupState state) {
    return !(state.phase() instanceof Transferring transferring)
        || transferring.announced().size() < transferring.view().nodes().size();
  }

  private static boolean nothingWaitsInAgreement(ProcessGroupState state) {
    return !(state.phase() instanceof Agreed) || state.waiting().isEmpty();
  }

  private static boolean changesAreCounted(ProcessGroupState state) {
    return switch (state.phase()) {
      case Agreed agreed ->
          agreed.changes() >= 1 && agreed.changes() < ProcessGroupMachine.MAX_CHANGES_A_VIEW;
      case Starting _, Transferring _, Lost _ -> true;
    };
  }

  private static boolean lostHasNoMembers(ProcessGroupState state) {
    return !(state.phase() instanceof Lost) || state.local().isEmpty();
  }
}
