package io.systole.console.access;

/**
 * A user who has logged in.
 *
 * @param remote whether the user comes from Systole's accounts file, not from the system
 * @param account the user's line in the accounts file, or the uid of a local user. This value
 *     distinguishes the account from a later account with the same name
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
