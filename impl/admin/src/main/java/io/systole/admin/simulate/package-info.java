/** The result of a simulation, filtered for its user. */
@NullMarked
package io.systole.admin.simulate;

import org.jspecify.annotations.NullMarked;
