/** The pages of the console. */
@NullMarked
package io.systole.console.pages;

import org.jspecify.annotations.NullMarked;
