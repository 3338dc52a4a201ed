/** The messages by which a preview has agents check new values. */
@NullMarked
package io.systole.node.validation;

import org.jspecify.annotations.NullMarked;
