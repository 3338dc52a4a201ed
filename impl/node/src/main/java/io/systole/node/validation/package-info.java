/** The messages with which a preview asks resource agents to validate new parameters. */
@NullMarked
package io.systole.node.validation;

import org.jspecify.annotations.NullMarked;
