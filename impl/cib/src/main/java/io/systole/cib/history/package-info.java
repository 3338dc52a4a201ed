/** The operations in the status section: both the finished and the running operations. */
@NullMarked
package io.systole.cib.history;

import org.jspecify.annotations.NullMarked;
