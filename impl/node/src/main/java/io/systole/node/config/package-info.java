/** Reads a node's configuration, systole.xml. */
@NullMarked
package io.systole.node.config;

import org.jspecify.annotations.NullMarked;
