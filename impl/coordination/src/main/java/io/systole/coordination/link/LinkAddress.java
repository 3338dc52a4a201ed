package io.systole.coordination.link;

import java.net.InetSocketAddress;

/** Where a replica listens, and the fingerprint of its key. */
public record LinkAddress(InetSocketAddress socket, String fingerprint) {}
