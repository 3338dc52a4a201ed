/** Pacemaker's crm_attribute, attrd_updater and their short forms. */
@NullMarked
package io.systole.tools.pacemaker.attribute;

import org.jspecify.annotations.NullMarked;
