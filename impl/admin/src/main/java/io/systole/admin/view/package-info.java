/** A user's view of the CIB, and the questions that the CIB manager answers for such a user. */
@NullMarked
package io.systole.admin.view;

import org.jspecify.annotations.NullMarked;
