package io.systole.console.access;

import java.util.Optional;

/**
 * Somebody who has logged in.
 *
 * @param account the line of the accounts' file; empty for a user of this machine
 */
public record User(String name, Optional<String> account) {

  public static User local(String name) {
    return new User(name, Optional.empty());
  }

  @Override
  public String toString() {
    return name;
  }
}
