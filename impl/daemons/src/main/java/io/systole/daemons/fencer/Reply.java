package io.systole.daemons.fencer;

import io.systole.ipc.IpcError;
import io.systole.ipc.IpcRequest;
import io.systole.xml.Element;

/** Where the answer to a question goes: to a client of this node, or to another fencer. */
interface Reply {

  void reply(Element answer);

  void fail(IpcError error);

  static Reply to(IpcRequest request) {
    return new Reply() {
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
