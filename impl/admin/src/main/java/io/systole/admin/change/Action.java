package io.systole.admin.change;

import io.systole.admin.AdminException;

/**
 * Something that an administrator does to the CIB. To preview it, it is performed on a copy.
 *
 * @param <R> the facts that it reports
 */
@FunctionalInterface
public interface Action<R> {

  R perform(Target target) throws AdminException;

  /** Whether it may be computed again if another change of the configuration comes first. */
  default boolean isRepeatable() {
    return false;
  }
}
