package io.systole.console.web;

import io.systole.console.access.Logins;
import java.util.concurrent.Semaphore;

/** The parts of a console that all requests share. */
public record Site(
    Address address,
    Cluster cluster,
    Logins logins,
    Semaphore rehearsals,
    CollectedEdits collected) {}
