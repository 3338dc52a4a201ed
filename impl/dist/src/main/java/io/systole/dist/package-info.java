/** Steps of the build that make the image. They are no part of it. */
@NullMarked
package io.systole.dist;

import org.jspecify.annotations.NullMarked;
