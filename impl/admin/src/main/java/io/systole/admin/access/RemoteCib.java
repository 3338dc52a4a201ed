package io.systole.admin.access;

import com.google.common.collect.ImmutableMap;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.cib.CibRefusalMapper;
import io.systole.admin.view.CibQuestion;
import io.systole.admin.view.QuestionCodec;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.CibVersion;
import io.systole.cib.edit.CibChange;
import io.systole.cib.edit.CibEditCodec;
import io.systole.cib.edit.CibQuery;
import io.systole.cib.edit.EditResult;
import io.systole.cib.edit.PatchCodec;
import io.systole.cib.edit.Patchset;
import io.systole.cib.values.Values;
import io.systole.node.access.CibQuestions;
import io.systole.node.access.RemoteCibClient;
import io.systole.node.config.NodeConfiguration;
import io.systole.xml.Element;
import io.systole.xml.XmlLimits;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The CIB of the cluster that {@code CIB_server} and {@code CIB_port} name. The server cannot apply
 * several edits atomically, so this class combines the edits into one patchset.
 */
public record RemoteCib(UnaryOperator<String> environment) implements CibAccess {
  private static final int MAX_TRIES = 20;

  private static final ImmutableMap<String, Kind> FAILURES =
      ImmutableMap.of(
          "-13",
          Kind.NOT_ALLOWED,
          "-202",
          Kind.NO_QUORUM,
          "-203",
          Kind.CONFIGURATION,
          "-205",
          Kind.OLD,
          "-62",
          Kind.TIMEOUT);

  private static final ImmutableMap<Kind, String> REASONS =
      ImmutableMap.of(
          Kind.NOT_ALLOWED, "Insufficient privileges",
          Kind.NO_QUORUM, "Quorum required",
          Kind.CONFIGURATION, "Invalid configuration",
          Kind.OLD, "Update was older than existing configuration",
          Kind.TIMEOUT, "Timeout occurred");

  @Override
  public Element query(Element query) throws AdminException {
    try (RemoteCibClient server = connect()) {
      logIn(server, query);
      return CibQuery.answer(read(server), query, XmlLimits.FILE);
    } catch (IOException | CibException e) {
      throw failed(e);
    }
  }

  @Override
  public <R> Optional<R> askIfRestricted(CibQuestion<R> question) throws AdminException {
    try (RemoteCibClient server = connect()) {
      logIn(server, Element.of("query"));
      return QuestionCodec.readResult(
          question,
          accepted(server.call("cib_query", Optional.of(QuestionCodec.write(question))))
              .at("cib_calldata", CibQuestions.ANSWER));
    } catch (IOException e) {
      throw failed(e);
    }
  }

  @Override
  public Element change(Element change) throws AdminException {
    try (RemoteCibClient server = connect()) {
      logIn(server, change);
      for (int tries = 1; ; tries++) {
        try {
          return Element.of(
              "changed", "version", apply(server, CibEditCodec.readChange(change)).toString());
        } catch (AdminException e) {
          if (e.kind() != Kind.OLD || tries == MAX_TRIES) {
            throw e;
          }
        }
      }
    } catch (IOException | CibException e) {
      throw failed(e);
    }
  }

  @Override
  public void setTransient(String node, String name, Optional<String> value) throws AdminException {
    throw AdminException.usage(
        "a transient attribute cannot be set from another machine", "Run the command on a node.");
  }

  private static CibVersion apply(RemoteCibClient server, CibChange change)
      throws IOException, CibException, AdminException {
    Cib before = read(server);
    Cib after =
        switch (change.applyTo(before)) {
          case EditResult.Applied applied -> applied.cib();
          case EditResult.Refused refused ->
              throw new AdminException(
                  CibRefusalMapper.kind(refused.fault()), refused.reason(), refused.remedy());
        };
    if (!change.dryRun() && !after.equals(before)) {
      Element diff = PatchCodec.write(Patchset.between(before, after));
      // Omit <change-result>, the expected attributes of <cib>. The remote CIB manager may report
      // an older schema version than it really has, so those attributes could be wrong.
      List<Element> changes =
          diff.children().stream()
              .map(one ->
                  one.attribute("path", "").equals("/cib")
                      ? one.withoutChildren(part -> part.is("change-result"))
                      : one)
              .toList();
      Element _ = accepted(server.call("cib_apply_diff", Optional.of(diff.withChildren(changes))));
    }
    return after.version();
  }

  private static Cib read(RemoteCibClient server) throws IOException, CibException, AdminException {
    return Cib.of(
        accepted(server.call("cib_query", Optional.empty()))
            .at("cib_calldata", "cib")
            .orElseThrow(() -> new IOException("the reply has no CIB")));
  }

  private static Element accepted(Element reply) throws AdminException {
    String result = reply.attribute("cib_rc", "");
    if (!result.equals("0")) {
      Kind code = FAILURES.getOrDefault(result, Kind.ERROR);
      throw new AdminException(
          code,
          "the server refuses: "
              + REASONS.getOrDefault(code, "Error occurred")
              + " ("
              + result
              + ")",
          "See its log.");
    }
    return reply;
  }

  private RemoteCibClient connect() throws IOException, AdminException {
    String port = needed(PORT_VARIABLE);
    if (!port.matches("\\d{1,5}") || Integer.parseInt(port) > 0xffff) {
      throw AdminException.usage(
          "CIB_port '" + port + "' is no port", "Give a number up to 65535.");
    }
    String host = environment.apply("CIB_server");
    return RemoteCibClient.connect(
        new InetSocketAddress(host.isEmpty() ? "localhost" : host, Integer.parseInt(port)),
        Values.isFalse(environment.apply("CIB_encrypted"))
            ? Optional.empty()
            : Optional.of(
                new NodeConfiguration.Certificates(
                    Path.of(needed("CIB_cert_file")),
                    Path.of(needed("CIB_key_file")),
                    Path.of(needed("CIB_ca_file")))));
  }

  private void logIn(RemoteCibClient server, Element request) throws IOException, AdminException {
    if (request.has("user")) {
      throw AdminException.usage("--user has no effect on a server", "Log in by CIB_user.");
    }
    String user = environment.apply(USER_VARIABLE);
    if (!server.logIn(user.isEmpty() ? "hacluster" : user, needed("CIB_passwd"))) {
      throw new AdminException(
          Kind.NOT_ALLOWED, "the server refuses the login", "Check CIB_user and CIB_passwd.");
    }
  }

  private String needed(String variable) throws AdminException {
    if (environment.apply(variable).isEmpty()) {
      throw AdminException.usage(
          variable + " is not set", "A server needs it; unset CIB_port for this node's cluster.");
    }
    return environment.apply(variable);
  }

  private static AdminException failed(Exception cause) {
    return cause instanceof CibException
        ? new AdminException(Kind.DATA, String.valueOf(cause.getMessage()), "")
        : new AdminException(
            Kind.DISCONNECTED,
            "no answer from the CIB's server: " + cause,
            "Check CIB_server and CIB_port.");
  }
}
