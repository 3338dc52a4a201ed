/** Build steps that make the image. They are not part of the image. */
@NullMarked
package io.systole.dist;

import org.jspecify.annotations.NullMarked;
