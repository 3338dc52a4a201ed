/** Builds and draws CIBs for tests. */
@NullMarked
package io.systole.testing.cibs;

import org.jspecify.annotations.NullMarked;
