/** The status of the store for applications, and an administrator's consent to an old copy. */
@NullMarked
package io.systole.admin.store;

import org.jspecify.annotations.NullMarked;
