/** The condition of the store for applications, the consent to an old copy, and snapshots. */
@NullMarked
package io.systole.admin.store;

import org.jspecify.annotations.NullMarked;
