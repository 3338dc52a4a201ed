package io.systole.cluster.group;

import io.systole.kernel.ViewId;

/**
 * A message as it travels between nodes.
 *
 * @param view the node view in which the message was sent; it is ignored in any other view
 */
public record NodeMessage(ViewId view, GroupMessage body) {}
