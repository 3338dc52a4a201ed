/** Filters the CIB by a user's access lists, and defines questions that need the whole CIB. */
@NullMarked
package io.systole.admin.view;

import org.jspecify.annotations.NullMarked;
