/** Collects logs and state of all nodes. */
@NullMarked
package io.systole.admin.report;

import org.jspecify.annotations.NullMarked;
