package io.systole.kernel;

/**
 * Identifies a message by the step that sent it.
 *
 * @param incarnation differs for each start of the sending process, so that ids never repeat
 * @param seq the sending step's number on its node
 * @param index the message's position among the messages of that step, from 0
 */
public record MessageId(NodeName node, long incarnation, long seq, int index) {

  @Override
  public String toString() {
    return node + "/" + incarnation + "/" + seq + "/" + index;
  }
}
