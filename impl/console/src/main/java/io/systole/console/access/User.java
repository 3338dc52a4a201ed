package io.systole.console.access;

/**
 * A user who has logged in.
 *
 * @param remote whether the user has an account of remote access, not of this machine
 * @param account the user's line in the file of accounts, or the uid. It differs for a later
 *     account of the same name
 * @param readOnly whether a token restricts the user to reading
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
