/** Compares controllers with their specification. */
@NullMarked
package io.systole.refinement.controller;

import org.jspecify.annotations.NullMarked;
