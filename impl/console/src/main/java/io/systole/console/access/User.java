package io.systole.console.access;

/**
 * Somebody who has logged in.
 *
 * @param remote whether it is an account of remote access, and no user of this machine
 * @param account the line of the accounts' file, or the uid. A later account of the same name has
 *     another
 * @param readOnly whether a token restricts the user to questions
 */
public record User(String name, boolean remote, String account, boolean readOnly) {

  public static User local(String name, String uid) {
    return new User(name, false, uid, false);
  }

  @Override
  public String toString() {
    return name;
  }
}
