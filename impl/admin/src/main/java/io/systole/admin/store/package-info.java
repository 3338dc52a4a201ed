/** The condition of the store for applications, and the consent to an old copy. */
@NullMarked
package io.systole.admin.store;

import org.jspecify.annotations.NullMarked;
