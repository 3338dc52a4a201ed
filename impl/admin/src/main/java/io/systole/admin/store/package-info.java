/** The status of the store for applications, and an administrator's actions on it. */
@NullMarked
package io.systole.admin.store;

import org.jspecify.annotations.NullMarked;
