/** Collects logs and state of all nodes. */
@NullMarked
package io.systole.setup.report;

import org.jspecify.annotations.NullMarked;
