package io.systole.coordination.etcd;

import java.util.Optional;

/**
 * The sender of a call.
 *
 * @param token empty if the call has none
 * @param certifiedName the common name of the client's certificate
 * @param local whether the client is on loopback
 * @param needsLeader whether the call is to fail while the store does not serve
 */
record Caller(String token, Optional<String> certifiedName, boolean local, boolean needsLeader) {}
