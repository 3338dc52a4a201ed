/** Routes, the guards of all requests, and each user's view of the cluster. */
@NullMarked
package io.systole.console.web;

import org.jspecify.annotations.NullMarked;
