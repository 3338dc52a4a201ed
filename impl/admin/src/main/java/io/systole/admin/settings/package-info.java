/** Reads the settings that are in effect, with their origins. */
@NullMarked
package io.systole.admin.settings;

import org.jspecify.annotations.NullMarked;
