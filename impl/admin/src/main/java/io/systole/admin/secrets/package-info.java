/** Copies secrets to the other nodes. */
@NullMarked
package io.systole.admin.secrets;

import org.jspecify.annotations.NullMarked;
