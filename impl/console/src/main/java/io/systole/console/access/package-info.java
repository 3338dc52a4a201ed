/** Identifies users: accounts, links, tokens and sessions. */
@NullMarked
package io.systole.console.access;

import org.jspecify.annotations.NullMarked;
