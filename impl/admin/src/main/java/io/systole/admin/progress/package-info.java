/** The operations that run, and the actions that wait for them. */
@NullMarked
package io.systole.admin.progress;

import org.jspecify.annotations.NullMarked;
