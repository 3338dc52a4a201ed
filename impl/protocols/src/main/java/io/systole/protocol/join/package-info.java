/** The join sequence, in which a new DC collects the members, their histories and one CIB. */
@NullMarked
package io.systole.protocol.join;

import org.jspecify.annotations.NullMarked;
