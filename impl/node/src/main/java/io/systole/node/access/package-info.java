/** Accounts, groups, limits on logins, and TLS. */
@NullMarked
package io.systole.node.access;

import org.jspecify.annotations.NullMarked;
