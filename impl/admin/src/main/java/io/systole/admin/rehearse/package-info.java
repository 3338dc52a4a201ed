/** Simulates failures on a copy of the CIB, and finds the failures that stop a service. */
@NullMarked
package io.systole.admin.rehearse;

import org.jspecify.annotations.NullMarked;
