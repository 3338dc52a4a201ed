package io.systole.console.actions;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.catalog.AccessActions;
import io.systole.admin.catalog.ActionDescription;
import io.systole.admin.catalog.ConstraintAndOptionActions;
import io.systole.admin.catalog.ResourceAndNodeActions;
import io.systole.admin.catalog.ResourceEdits;
import io.systole.admin.catalog.TicketAndTagActions;
import java.util.stream.Stream;

/** The actions that the console offers. */
public final class Actions {

  public static final ImmutableList<ActionType> ALL =
      Stream.<ActionDescription<?>>of(
              ResourceAndNodeActions.MOVE,
              ResourceAndNodeActions.BAN,
              ResourceAndNodeActions.CLEAR,
              ResourceAndNodeActions.START,
              ResourceAndNodeActions.STOP,
              ResourceAndNodeActions.MANAGE,
              ResourceAndNodeActions.UNMANAGE,
              ResourceAndNodeActions.PAUSE_MONITOR,
              ResourceAndNodeActions.RESUME_MONITOR,
              ResourceAndNodeActions.RELEASE,
              ResourceAndNodeActions.RESTART,
              ResourceAndNodeActions.CLEANUP,
              ResourceAndNodeActions.REFRESH,
              ResourceAndNodeActions.SWITCHOVER,
              ResourceAndNodeActions.STANDBY,
              ResourceAndNodeActions.UNSTANDBY,
              ResourceAndNodeActions.MAINTENANCE,
              ResourceAndNodeActions.READY,
              ResourceAndNodeActions.DRAIN,
              ResourceAndNodeActions.FENCE,
              ResourceAndNodeActions.FENCE_CONFIRM,
              ResourceEdits.CREATE,
              ResourceEdits.UPDATE,
              ResourceEdits.DELETE,
              ConstraintAndOptionActions.ADD_CONSTRAINT,
              ConstraintAndOptionActions.UPDATE_CONSTRAINT,
              ConstraintAndOptionActions.DELETE_CONSTRAINT,
              ConstraintAndOptionActions.SET_OPTIONS,
              ConstraintAndOptionActions.UNSET_OPTIONS,
              ConstraintAndOptionActions.REVERT,
              TicketAndTagActions.GRANT,
              TicketAndTagActions.REVOKE,
              TicketAndTagActions.STANDBY,
              TicketAndTagActions.ACTIVATE,
              TicketAndTagActions.SET_TAG,
              TicketAndTagActions.DELETE_TAG,
              AccessActions.SET_ROLE,
              AccessActions.SET_USER,
              AccessActions.SET_GROUP,
              AccessActions.DELETE_ACL,
              AccessActions.SET_SECRET,
              AccessActions.STASH_SECRET,
              AccessActions.UNSTASH_SECRET,
              AccessActions.DELETE_SECRET,
              AccessActions.SYNC_SECRETS)
          .map(ActionType::new)
          .collect(toImmutableList());

  private Actions() {}

  public static ActionType named(String name) throws AdminException {
    return ALL.stream()
        .filter(type -> type.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            AdminException.noSuch("action", name, ALL.stream().map(ActionType::name).toList()));
  }
}
