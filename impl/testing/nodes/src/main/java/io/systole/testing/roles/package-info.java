/**
 * Real roles in a test's process: one cluster in memory and one node. The module {@code daemons}
 * compiles this package with its own tests, so the package uses no other test support.
 */
@NullMarked
package io.systole.testing.roles;

import org.jspecify.annotations.NullMarked;
