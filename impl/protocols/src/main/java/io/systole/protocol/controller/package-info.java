/** Routes the events of a node's controller to its machines, and their effects to each other. */
@NullMarked
package io.systole.protocol.controller;

import org.jspecify.annotations.NullMarked;
