package io.systole.daemons.fencer;

import io.systole.ipc.IpcError;
import io.systole.ipc.IpcRequest;
import io.systole.xml.Element;

/** Where the answer to a question goes: to a client of this node, or to another fencer. */
interface ReplyDestination {

  void reply(Element answer);

  void fail(IpcError error);

  static ReplyDestination to(IpcRequest request) {
    return new ReplyDestination() {
      @Override
      public void reply(Element answer) {
        request.reply(answer);
      }

      @Override
      public void fail(IpcError error) {
        request.fail(error);
      }
    };
  }
}
