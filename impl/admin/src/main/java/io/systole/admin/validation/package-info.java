/** Has agents check the new values of a change on their nodes, before anything stops (ADR 68). */
@NullMarked
package io.systole.admin.validation;

import org.jspecify.annotations.NullMarked;
