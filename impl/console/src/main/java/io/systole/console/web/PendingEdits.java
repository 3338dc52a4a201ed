package io.systole.console.web;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.actions.EditBatch;
import io.systole.console.access.Logins;
import io.systole.console.http.ConsoleLimits;
import io.systole.console.http.HttpRefusal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The edits that browsers have collected and not applied yet. They stay in the console's memory,
 * since they may have secrets, and end with their session.
 */
public final class PendingEdits {
  private final Logins logins;
  private final Map<String, ImmutableList<RequestedEdit>> bySession = new HashMap<>();

  public PendingEdits(Logins logins) {
    this.logins = logins;
  }

  /** The edits of the request's login session, oldest first; none if it uses an API token. */
  public synchronized ImmutableList<RequestedEdit> of(Request request) {
    return session(request).map(bySession::get).orElse(ImmutableList.of());
  }

  /** Replaces a session's edits. Fails if the current edits differ from {@code known}. */
  public synchronized void replace(
      Request request, List<RequestedEdit> known, List<RequestedEdit> wanted)
      throws AdminException {
    request.requireRightToChange();
    String session =
        session(request)
            .orElseThrow(() ->
                AdminException.usage(
                    "a token cannot collect edits",
                    "Send them together to /api/v1/actions/batch."));
    if (!of(request).equals(known)) {
      throw changedElsewhere();
    }
    if (wanted.size() > EditBatch.MAX_EDITS
        || wanted.stream().mapToInt(one -> one.fields().encoded().length()).sum()
            > ConsoleLimits.MAX_BODY_BYTES) {
      throw AdminException.usage(
          "one change has at most "
              + EditBatch.MAX_EDITS
              + " edits and "
              + ConsoleLimits.MAX_BODY_BYTES / 1024
              + " KiB",
          "Apply the collected edits first.");
    }
    if (wanted.isEmpty()) {
      bySession.remove(session);
    } else if (known.isEmpty() && bySession.size() >= ConsoleLimits.MAX_COLLECTING_SESSIONS) {
      throw HttpRefusal.busy("too many sessions collect edits");
    } else {
      bySession.put(session, ImmutableList.copyOf(wanted));
    }
  }

  /** Removes the edits that were applied. Edits that were added meanwhile stay. */
  public synchronized void applied(Request request, List<RequestedEdit> done) {
    List<RequestedEdit> left = new ArrayList<>(of(request));
    done.forEach(left::remove);
    session(request)
        .ifPresent(key ->
            bySession.compute(key, (_, _) -> left.isEmpty() ? null : ImmutableList.copyOf(left)));
  }

  /** Forgets the edits of sessions that have ended. */
  public synchronized void sweep() {
    bySession.keySet().removeIf(key -> !logins.hasSession(key));
  }

  public static AdminException changedElsewhere() {
    return new AdminException(
        AdminException.Kind.OLD, "the collected edits have changed in another window", "");
  }

  private static Optional<String> session(Request request) {
    return request.identity().filter(Identity::isSession).map(Identity::key);
  }
}
