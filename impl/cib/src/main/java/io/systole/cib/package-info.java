/** The CIB as a value: its sections, its version and the states of its nodes. */
@NullMarked
package io.systole.cib;

import org.jspecify.annotations.NullMarked;
