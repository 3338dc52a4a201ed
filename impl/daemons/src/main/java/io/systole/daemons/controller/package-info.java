/** The controller: the shell around the machines that make a node's decisions. */
@NullMarked
package io.systole.daemons.controller;

import org.jspecify.annotations.NullMarked;
