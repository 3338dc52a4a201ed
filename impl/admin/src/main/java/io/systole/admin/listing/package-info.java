/** The constraints, fencing levels and alerts of a configuration. */
@NullMarked
package io.systole.admin.listing;

import org.jspecify.annotations.NullMarked;
