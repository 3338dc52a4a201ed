package io.systole.console.web;

import com.google.common.base.Ticker;
import io.systole.console.access.Logins;
import java.util.concurrent.Semaphore;

/**
 * The parts of a console that all requests share.
 *
 * @param ticker measures the time that a page spends
 */
public record Site(
    Address address,
    Cluster cluster,
    Logins logins,
    Semaphore rehearsals,
    CollectedEdits collected,
    Ticker ticker) {}
