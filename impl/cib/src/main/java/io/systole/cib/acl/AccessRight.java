package io.systole.cib.acl;

/** The kinds of permission. If several apply to one element, the greatest wins. */
enum AccessRight {
  READ,
  WRITE,
  DENY;

  boolean reads() {
    return this != DENY;
  }

  boolean writes() {
    return this == WRITE;
  }

  static AccessRight greater(AccessRight a, AccessRight b) {
    return a.compareTo(b) >= 0 ? a : b;
  }
}
