package io.systole.cib.acl;

/** The kinds of permission. If several apply to one element, the greatest wins. */
enum Right {
  READ,
  WRITE,
  DENY;

  boolean reads() {
    return this != DENY;
  }

  boolean writes() {
    return this == WRITE;
  }

  static Right greater(Right a, Right b) {
    return a.compareTo(b) >= 0 ? a : b;
  }
}
