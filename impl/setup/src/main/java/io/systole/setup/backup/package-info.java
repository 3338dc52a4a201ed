/** Saves everything that a cluster needs in one archive, and restores it. */
@NullMarked
package io.systole.setup.backup;

import org.jspecify.annotations.NullMarked;
