package io.systole.console.access;

import java.util.Optional;

/**
 * Somebody who has logged in.
 *
 * @param account the line of the accounts' file; empty for a user of this machine
 * @param readOnly whether a token restricts the user to questions
 */
public record User(String name, Optional<String> account, boolean readOnly) {

  public static User local(String name) {
    return new User(name, Optional.empty(), false);
  }

  @Override
  public String toString() {
    return name;
  }
}
