/** The installed agents and their metadata. */
@NullMarked
package io.systole.admin.agents;

import org.jspecify.annotations.NullMarked;
