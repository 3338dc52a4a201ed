/** The executor's monitors as their specification has them. */
@NullMarked
package io.systole.refinement.monitors;

import org.jspecify.annotations.NullMarked;
