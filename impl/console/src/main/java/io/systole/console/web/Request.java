package io.systole.console.web;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import io.systole.admin.cib.Redaction;
import io.systole.admin.rehearse.Rehearsal;
import io.systole.admin.status.AgentTrace;
import io.systole.console.access.Logins;
import io.systole.console.http.ConsoleLimits;
import io.systole.console.http.HttpRefusal;
import io.systole.console.http.IncomingRequest;
import io.systole.console.http.RequestFields;
import io.systole.node.secrets.SecretRedactor;
import io.systole.xml.Element;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.IntConsumer;

/** An HTTP request to the console that has passed the login and cross-site checks. */
public final class Request implements AutoCloseable {

  /** The form field for {@link #csrf}. The header {@code X-CSRF-Token} is an alternative. */
  public static final String CSRF = "csrf";

  private static final int MAX_NOTICES = 100;

  private final ConsoleContext site;
  private final IncomingRequest incoming;
  private final ImmutableMap<String, String> segments;
  private final Optional<Identity> identity;
  private final BlockingQueue<String> notices = new LinkedBlockingQueue<>(MAX_NOTICES);
  private Optional<Session> session = Optional.empty();

  Request(
      ConsoleContext site,
      IncomingRequest incoming,
      ImmutableMap<String, String> segments,
      Optional<Identity> identity) {
    this.site = site;
    this.incoming = incoming;
    this.segments = segments;
    this.identity = identity;
  }

  public IncomingRequest incoming() {
    return incoming;
  }

  public ConsoleContext site() {
    return site;
  }

  /** The value of {@code {name}} in the route's pattern. */
  public String segment(String name) {
    return Objects.requireNonNull(segments.get(name), name);
  }

  /** The fields of the query of a GET, or of the form of a POST. */
  public RequestFields fields() throws AdminException {
    return incoming.method().equals("POST")
        ? RequestFields.parse(incoming.body())
        : incoming.query();
  }

  /** The name of the user; empty on a route that needs no login. */
  public String user() {
    return identity.map(known -> known.user().name()).orElse("");
  }

  public String csrf() {
    return identity.filter(Identity::isSession).map(known -> Logins.csrf(known.key())).orElse("");
  }

  /** Access to the cluster with the user's rights. It closes when the response or stream ends. */
  public Session session() {
    if (session.isEmpty()) {
      session = Optional.of(site.cluster().session(identity.orElseThrow().user(), notices::offer));
    }
    return session.get();
  }

  /** The messages for the user, such as warnings, that this request has produced; at most 100. */
  public ImmutableList<String> notices() {
    return ImmutableList.copyOf(notices);
  }

  /** The CIB as the user may read it. The result is cached per user until the CIB changes. */
  public DisplayedCluster.View view() throws AdminException {
    return site.cluster().view(identity.orElseThrow().user());
  }

  /**
   * The CIB from {@link #view}, including secrets, which affect the scheduler's plans. Pass every
   * element through {@link #withoutSecrets} before showing it.
   */
  public Element cib() throws AdminException {
    return view().cib();
  }

  /** The edits that the session has collected, the oldest first. */
  public ImmutableList<RequestedEdit> collected() {
    return site.collected().of(this);
  }

  /** Whether the request has a read-only token. */
  public boolean isReadOnly() {
    return identity.orElseThrow().user().readOnly();
  }

  /** Fails unless the request is a POST without a read-only token. Only a POST has a CSRF check. */
  public void requireRightToChange() throws AdminException {
    if (!incoming.method().equals("POST") || isReadOnly()) {
      throw new AdminException(AdminException.Kind.NOT_ALLOWED, "this request may only read", "");
    }
  }

  public static Element withoutSecrets(Element element) {
    // Also remove the digests of resource parameters: passwords could be guessed from them.
    return (Element) SecretRedactor.in(new Redaction(_ -> false).of(element));
  }

  /**
   * Simulates failures, within the console's limits on time and concurrency.
   *
   * @param progress receives the progress in percent
   */
  public Rehearsal.Findings rehearse(Rehearsal rehearsal, int pairs, IntConsumer progress)
      throws AdminException {
    if (!site.rehearsals().tryAcquire()) {
      throw HttpRefusal.busy("another rehearsal is running");
    }
    long end = System.nanoTime() + ConsoleLimits.LONGEST_REHEARSAL.toNanos();
    try {
      return rehearsal.run(
          pairs,
          percent -> {
            if (System.nanoTime() - end > 0) {
              throw new CancellationException();
            }
            progress.accept(percent);
          });
    } catch (CancellationException e) {
      throw new AdminException(
          AdminException.Kind.TIMEOUT,
          "the rehearsal takes more than " + ConsoleLimits.LONGEST_REHEARSAL.toSeconds() + " s",
          "Rehearse fewer pairs, or run 'systole rehearse'.");
    } finally {
      site.rehearsals().release();
    }
  }

  /** Traces an agent's next calls. Tracing is a change, so read-only tokens are refused. */
  public AgentTrace trace(String resource, Optional<String> node, int calls) throws AdminException {
    if (isReadOnly()) {
      throw new AdminException(
          AdminException.Kind.NOT_ALLOWED, "this token is read-only", "Use one that may change.");
    }
    return AgentTrace.of(
        session(),
        new AgentTrace.Wanted(resource, node, calls, ConsoleLimits.LONGEST_TRACE),
        _ -> {});
  }

  Optional<Identity> identity() {
    return identity;
  }

  @Override
  public void close() {
    session.ifPresent(Session::close);
    session = Optional.empty();
  }
}
