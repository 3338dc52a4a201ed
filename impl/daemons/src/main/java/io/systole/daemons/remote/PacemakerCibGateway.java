package io.systole.daemons.remote;

import com.google.common.collect.ImmutableList;
import io.systole.cib.CibException;
import io.systole.cib.edit.PatchCodec;
import io.systole.cib.upgrade.CibUpgrade;
import io.systole.cib.upgrade.CibUpgradeResult;
import io.systole.cib.upgrade.UpgradeRefused;
import io.systole.ipc.ConnectedClient;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcRequest;
import io.systole.node.access.CibQuestions;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Runs a peer's commands as requests to the CIB manager, and reports each result. */
final class PacemakerCibGateway {

  private static final String SECTION = "section";
  private static final String XPATH = "xpath";

  /**
   * How often a patchset without a CIB version is tried. A try fails if the CIB changes while the
   * patchset is being applied.
   */
  private static final int MOST_FITTINGS = 10;

  private final ConnectedClient peer;
  private final Consumer<IpcRequest> manager;
  private final OlderCibVersionEmulator versions;
  private final PacemakerCibSubscription subscription;

  /**
   * @param manager receives each request, and may answer it on any thread
   */
  PacemakerCibGateway(
      ConnectedClient peer,
      Consumer<IpcRequest> manager,
      OlderCibVersionEmulator versions,
      PacemakerCibSubscription subscription) {
    this.peer = peer;
    this.manager = manager;
    this.versions = versions;
    this.subscription = subscription;
  }

  @FunctionalInterface
  interface Ending extends BiConsumer<PacemakerResultCode, Optional<Element>> {}

  void carryOut(PacemakerCibCommand command, Ending ending) {
    switch (command.operation()) {
      case "cib_query" -> query(command, ending);
      case "cib_create",
          "cib_replace",
          "cib_modify",
          "cib_delete",
          "cib_apply_diff",
          "cib_patch",
          "cib_erase",
          "cib_bump",
          "cib_commit_transact" ->
          PacemakerEditTranslator.of(command)
              .ifPresentOrElse(
                  edits -> write(command, edits, MOST_FITTINGS, ending),
                  () -> ending.accept(PacemakerResultCode.INVALID, Optional.empty()));
      case "cib_upgrade" -> upgrade(command, ending);
      case PacemakerCibSubscription.OPERATION -> subscribe(command, ending);
      // A sync has nothing to do, because the replicas are always kept equal.
      case "cib_sync", "cib_sync_one", "noop" ->
          ending.accept(PacemakerResultCode.OK, Optional.empty());
      default -> ending.accept(PacemakerResultCode.NOT_SUPPORTED, Optional.empty());
    }
  }

  /** Turns the tool's change notifications on or off. We subscribe to the CIB manager only once. */
  private void subscribe(PacemakerCibCommand command, Ending ending) {
    if (subscription.turn(command)) {
      ask(
          command,
          Element.of("subscribe", "patches", "true"),
          ending,
          _ -> ending.accept(PacemakerResultCode.OK, Optional.empty()));
    } else {
      ending.accept(PacemakerResultCode.OK, Optional.empty());
    }
  }

  /** Upgrades the CIB to the newest schema. Fails if the configuration changes meanwhile. */
  private void upgrade(PacemakerCibCommand command, Ending ending) {
    ask(
        command,
        Element.of("query", SECTION, ""),
        ending,
        // Use a new thread: the first upgrade takes a second, too long for the answering thread.
        cib ->
            Thread.ofVirtual().name("remote-upgrade").start(() -> upgraded(command, cib, ending)));
  }

  private void upgraded(PacemakerCibCommand command, Element cib, Ending ending) {
    try {
      CibUpgradeResult upgraded = CibUpgrade.shared().upgrade(cib);
      if (!upgraded.isChanged()) {
        ending.accept(PacemakerResultCode.OK, Optional.empty());
        return;
      }
      String version = cib.attribute("admin_epoch", "0") + "." + cib.attribute("epoch", "0") + ".0";
      change(
          command,
          Element.of("change", "if-version", version)
              .plus(Element.of("replace", SECTION, "").plus(upgraded.result())),
          ending);
    } catch (UpgradeRefused e) {
      ending.accept(PacemakerResultCode.BAD_SCHEMA, Optional.empty());
    }
  }

  private void query(PacemakerCibCommand command, Ending ending) {
    ask(
        command,
        question(command),
        ending,
        found -> {
          if (!command.isXpath()) {
            ending.accept(PacemakerResultCode.OK, Optional.of(versions.shown(found)));
          } else if (found.children().isEmpty()) {
            ending.accept(PacemakerResultCode.NOT_THERE, Optional.empty());
          } else {
            ending.accept(PacemakerResultCode.OK, Optional.of(matches(found.children(), command)));
          }
        });
  }

  private static Element question(PacemakerCibCommand command) {
    Element query =
        command.isXpath()
            ? Element.of("query", XPATH, command.section())
            : Element.of("query", SECTION, command.namedSection());
    query =
        query.withChildren(
            command.data().filter(data -> data.is(CibQuestions.QUESTION)).stream().toList());
    return command.noChildren() ? query.with("children", "false") : query;
  }

  /** Builds an XPath query's answer. Only a single matching element goes without a wrapper. */
  private Element matches(ImmutableList<Element> matches, PacemakerCibCommand command) {
    if (command.addresses()) {
      return Element.of("xpath-query")
          .withChildren(
              matches.stream()
                  .map(match -> Element.of("xpath-query-path", "id", match.attribute("path", "")))
                  .toList());
    }
    ImmutableList<Element> found =
        matches.stream()
            .flatMap(match -> match.children().stream())
            .map(versions::shown)
            .collect(ImmutableList.toImmutableList());
    return found.size() == 1 ? found.getFirst() : Element.of("xpath-query").withChildren(found);
  }

  /**
   * Sends a tool's edits to the CIB manager. Tools see a faked, older schema and feature set, since
   * they refuse new ones. If an edit contains the faked values, the real values are put back.
   */
  private void write(
      PacemakerCibCommand command, ImmutableList<Element> edits, int fittings, Ending ending) {
    List<Element> data = edits.stream().flatMap(edit -> edit.children().stream()).toList();
    if (data.stream().noneMatch(one -> one.is("cib") || one.is(PatchCodec.DIFF))) {
      change(command, Element.of("change").withChildren(edits), ending);
      return;
    }
    boolean refits =
        fittings > 1
            && data.stream()
                .anyMatch(one -> one.is(PatchCodec.DIFF) && one.child("version").isEmpty());
    Ending repeating =
        (status, answer) -> {
          if (refits && status == PacemakerResultCode.OLD_DATA) {
            write(command, edits, fittings - 1, ending);
          } else {
            ending.accept(status, answer);
          }
        };
    ask(
        command,
        Element.of("query", SECTION, "", "children", "false"),
        ending,
        own -> {
          try {
            change(command, fitted(edits, own), repeating);
          } catch (CibException e) {
            ending.accept(PacemakerResultCode.BAD_PATCH, Optional.empty());
          }
        });
  }

  private static Element fitted(ImmutableList<Element> edits, Element own) throws CibException {
    Element.Builder change = Element.builder("change");
    for (Element edit : edits) {
      List<Element> data = new ArrayList<>();
      for (Element one : edit.children()) {
        Element taken = OlderCibVersionEmulator.taken(one, own);
        data.add(taken.is(PatchCodec.DIFF) ? PatchCodec.fittedTo(taken, own) : taken);
      }
      change.child(edit.withChildren(data));
    }
    return change.build();
  }

  private void change(PacemakerCibCommand command, Element change, Ending ending) {
    ask(
        command,
        command.isDryRun() ? change.with("dry-run", "true") : change,
        ending,
        _ -> ending.accept(PacemakerResultCode.OK, Optional.empty()));
  }

  private void ask(
      PacemakerCibCommand command, Element body, Ending ending, Consumer<Element> done) {
    Consumer<IpcError> failed =
        error -> ending.accept(PacemakerResultCode.of(error, command), Optional.empty());
    manager.accept(new RemoteRequest(peer, body, done, failed));
  }
}
