package io.systole.console.web;

import io.systole.admin.AdminException;
import io.systole.console.access.Logins;
import io.systole.console.access.User;
import io.systole.console.http.IncomingRequest;
import java.util.Optional;

/**
 * The user of a request, and the key that has authenticated the user.
 *
 * @param isSession whether the key is a session cookie; otherwise it is a token
 */
record Identity(User user, String key, boolean isSession) {

  static Optional<Identity> of(ConsoleContext site, IncomingRequest incoming)
      throws AdminException {
    Optional<String> authorization = incoming.header("authorization");
    if (authorization.isPresent()) {
      String key = authorization.get().replaceFirst("^(?i)Bearer +", "");
      return site.logins().ofToken(key).map(user -> new Identity(user, key, false));
    }
    String key = incoming.cookie(site.address().cookie()).orElse("");
    // A page that updates itself must not keep its session alive.
    boolean byPerson =
        incoming.method().equals("POST")
            || incoming.header("sec-fetch-mode").orElse("navigate").equals("navigate");
    return site.logins().ofSession(key, byPerson).map(user -> new Identity(user, key, true));
  }

  boolean isStillValid(Logins logins) throws AdminException {
    return (isSession ? logins.ofSession(key, false) : logins.ofToken(key)).isPresent();
  }

  @Override
  public String toString() {
    return user.name();
  }
}
