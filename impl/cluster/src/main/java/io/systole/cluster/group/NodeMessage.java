package io.systole.cluster.group;

import io.systole.kernel.ViewId;

/** A message between nodes. It is ignored outside {@code view}, in which it was sent. */
public record NodeMessage(ViewId view, GroupMessage body) {}
