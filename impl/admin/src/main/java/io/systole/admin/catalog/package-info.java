/**
 * Describes each action once, for its command, its form and the HTTP API. Lists the questions that
 * the CIB manager answers.
 */
@NullMarked
package io.systole.admin.catalog;

import org.jspecify.annotations.NullMarked;
