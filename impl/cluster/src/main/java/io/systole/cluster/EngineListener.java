package io.systole.cluster;

import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.xml.Element;

/** Receives the events of a group. Calls never overlap. */
public interface EngineListener {

  void viewChanged(View view);

  /** A message arrived. Its sender is a member of the last reported view. */
  void delivered(NodeName sender, Element message);

  /**
   * The engine has ended or has disconnected this process. The listener receives no more events,
   * and the process must join the group again to take part.
   *
   * @param reason the explanation for the administrator
   */
  void disconnected(String reason);
}
