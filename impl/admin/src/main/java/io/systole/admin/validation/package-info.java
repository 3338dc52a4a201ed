/** Makes the agents validate new parameters on their nodes, before any resource stops (ADR 68). */
@NullMarked
package io.systole.admin.validation;

import org.jspecify.annotations.NullMarked;
