/** {@code systole rehearse}: simulates failures to find those that stop a service. */
@NullMarked
package io.systole.tools.rehearse;

import org.jspecify.annotations.NullMarked;
