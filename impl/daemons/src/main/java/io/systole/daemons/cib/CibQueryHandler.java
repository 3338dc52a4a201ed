package io.systole.daemons.cib;

import com.google.common.primitives.Longs;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.acl.Acl;
import io.systole.cib.edit.CibQuery;
import io.systole.cib.edit.EditRefusalReason;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcLimits;
import io.systole.ipc.IpcRequest;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;

/** Answers queries for the CIB and its history, as far as the access control lists allow. */
final class CibQueryHandler {

  private CibQueryHandler() {}

  static void query(IpcRequest request, Cib cib, Optional<Acl> acl) throws CibException {
    Optional<Cib> seen = acl.isPresent() ? acl.get().seen(cib) : Optional.of(cib);
    if (seen.isEmpty()) {
      request.fail(CibMessages.denied("see anything of the CIB"));
    } else {
      request.reply(CibQuery.answer(seen.get(), request.body(), IpcLimits.MESSAGE));
    }
  }

  /** Answers with a user's permissions on parts of the CIB, for a daemon that checks a request. */
  static void permission(IpcRequest request, Cib cib, Optional<Acl> acl) {
    Element.Builder answer =
        Element.builder("permissions").attribute("restricted", Boolean.toString(acl.isPresent()));
    boolean write = request.body().attribute("kind", "").equals("write");
    if (acl.isPresent() && !write && request.body().children().equals(List.of(Element.of("cib")))) {
      answer.child(
          Element.of("part", "permitted", Boolean.toString(acl.get().readsAll(cib.root()))));
    } else if (acl.isPresent()) {
      for (boolean permitted : acl.get().permits(cib.root(), request.body().children(), write)) {
        answer.child(Element.of("part", "permitted", Boolean.toString(permitted)));
      }
    }
    request.reply(answer.build());
  }

  /**
   * Answers a query for the CIB's history. It is denied to restricted users, because the current
   * access lists were not written for old CIBs.
   */
  static void history(IpcRequest request, CibHistory history, Optional<Acl> acl) {
    Long number = Longs.tryParse(request.body().attribute("number", ""));
    if (acl.isPresent()) {
      request.fail(CibMessages.denied("see the history"));
    } else if (number == null) {
      request.reply(history.list());
    } else {
      Optional<Element> entry = history.entry(number);
      if (entry.isPresent()) {
        request.reply(entry.get());
      } else {
        request.fail(
            new IpcError(
                CibMessages.EDIT_FAULT + EditRefusalReason.MISSING.word(),
                "the history of this node has no entry " + number + "; it " + history.kept(),
                "list it to see those that there are"));
      }
    }
  }
}
