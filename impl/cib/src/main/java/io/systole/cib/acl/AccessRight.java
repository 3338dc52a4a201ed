package io.systole.cib.acl;

/** The kinds of permission. On one element, deny wins over write, and write over read. */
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
