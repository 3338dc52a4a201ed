/** The attribute managers as {@code spec/attributes} has them. */
@NullMarked
package io.systole.refinement.attributes;

import org.jspecify.annotations.NullMarked;
