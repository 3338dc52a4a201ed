/** Examines a cluster and its nodes for settings that will cause trouble. */
@NullMarked
package io.systole.admin.checks;

import org.jspecify.annotations.NullMarked;
