package io.systole.admin.change;

import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import io.systole.cib.CibVersion;
import java.util.function.Consumer;

/** Wraps an action so that no agent validates its values. */
public record UnvalidatedAction<R>(Action<R> action) implements Action<R> {

  @Override
  public R perform(ActionWorkingCopy target) throws AdminException {
    return action.perform(target);
  }

  @Override
  public boolean isRepeatable() {
    return action.isRepeatable();
  }

  @Override
  public R executed(R planned, CibVersion version) {
    return action.executed(planned, version);
  }

  @Override
  public Consumer<String> progress(Session session) {
    return action.progress(session);
  }
}
