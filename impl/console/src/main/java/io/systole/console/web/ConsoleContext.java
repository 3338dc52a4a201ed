package io.systole.console.web;

import com.google.common.base.Ticker;
import io.systole.console.access.Logins;
import java.util.concurrent.Semaphore;

/**
 * The parts of a console that all requests share.
 *
 * @param ticker the clock that measures the time spent on a page
 */
public record ConsoleContext(
    ConsoleAddress address,
    DisplayedCluster cluster,
    Logins logins,
    Semaphore rehearsals,
    PendingEdits collected,
    Ticker ticker) {}
