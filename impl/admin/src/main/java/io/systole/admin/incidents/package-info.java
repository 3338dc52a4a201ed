/** Finds the incidents in a timeline: their outages, phases, and any work left for a person. */
@NullMarked
package io.systole.admin.incidents;

import org.jspecify.annotations.NullMarked;
