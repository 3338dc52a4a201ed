/** The actions that forms and the API share. */
@NullMarked
package io.systole.console.actions;

import org.jspecify.annotations.NullMarked;
