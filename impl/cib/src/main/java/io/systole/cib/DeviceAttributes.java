package io.systole.cib;

/** Names the node attributes with the last results of a fence device, in seconds since 1970. */
public final class DeviceAttributes {

  private DeviceAttributes() {}

  /** It has answered a test, or has fenced a node. */
  public static String success(String device) {
    return "fence-test-ok-" + device;
  }

  /** It has not answered a test, and has had no success on this node since. */
  public static String failure(String device) {
    return "fence-test-failed-" + device;
  }
}
