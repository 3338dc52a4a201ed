package io.systole.ipc;

import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import io.systole.xml.Element;
import java.util.Optional;

/** Builds and parses the XML messages between client and server, as defined in schemas/ipc. */
final class IpcMessages {

  static final int VERSION = 1;

  /** The XML attribute by which a client asks to act as another user. The server echoes it. */
  static final String USER = "user";

  private static final String HELLO = "hello";
  private static final String WELCOME = "welcome";
  private static final String REFUSED = "refused";
  private static final String REQUEST = "request";
  private static final String REPLY = "reply";
  private static final String EVENT = "event";

  private IpcMessages() {}

  /** A client's first message, with the client's name, its build id and the codec to use. */
  record Hello(String role, String build, PayloadCodec codec) {

    static final Hello UNHEARD = new Hello("unnamed", "unknown", PayloadCodec.NONE);
  }

  /** The message by which a server accepts a client: its build id and the chosen codec. */
  record Welcome(String build, PayloadCodec codec) {}

  /** A request with its number, which its reply repeats. */
  record Request(long id, Element body) {}

  /** The messages that a server sends after it has accepted a client. */
  sealed interface FromServer {

    record Replied(long id, Element body) implements FromServer {}

    record Failed(long id, IpcError error) implements FromServer {}

    record Event(Element body) implements FromServer {}

    record Refused(IpcError error) implements FromServer {}
  }

  static Element hello(String role, String build, PayloadCodec preferred) {
    return Element.builder(HELLO)
        .attribute("role", role)
        .attribute("version-min", VERSION)
        .attribute("version-max", VERSION)
        .attribute("build", build)
        .attribute("codecs", preferred.offer())
        .build();
  }

  static Hello parseHello(Element said) throws IpcException {
    if (!said.is(HELLO)) {
      throw malformed("a conversation begins with <hello>, but this one began with " + name(said));
    }
    Integer min = Ints.tryParse(said.attribute("version-min", ""));
    Integer max = Ints.tryParse(said.attribute("version-max", ""));
    if (min == null || max == null) {
      throw malformed("<hello> lacks version-min or version-max");
    }
    if (min > VERSION || max < VERSION) {
      throw refused(
          "unsupported-version",
          "the client speaks versions "
              + min
              + " to "
              + max
              + " of the protocol, this server "
              + VERSION,
          "install the same version of the tools and the daemons");
    }
    String codecs = said.attribute("codecs", PayloadCodec.NONE.text());
    Optional<PayloadCodec> codec = PayloadCodec.choose(codecs);
    if (codec.isEmpty()) {
      String known = String.join(" ", PayloadCodec.known());
      throw refused(
          "unsupported-codec",
          "the client knows the codecs '" + codecs + "', this server '" + known + "'",
          "let the client offer '" + PayloadCodec.NONE.text() + "' as well");
    }
    return new Hello(
        said.attribute("role", "unnamed"), said.attribute("build", "unknown"), codec.get());
  }

  static Element welcome(String build, PayloadCodec codec) {
    return Element.builder(WELCOME)
        .attribute("version", VERSION)
        .attribute("build", build)
        .attribute("codec", codec.text())
        .build();
  }

  static Welcome parseWelcome(Element said) throws IpcException {
    if (said.is(REFUSED)) {
      throw new IpcException(IpcException.Kind.REFUSED, error(said));
    }
    if (!said.is(WELCOME)) {
      throw malformed("the server answered the hello with " + name(said));
    }
    String codec = said.attribute("codec", PayloadCodec.NONE.text());
    return new Welcome(
        said.attribute("build", "unknown"),
        PayloadCodec.of(codec)
            .orElseThrow(() -> malformed("the server chose the codec '" + codec + "'")));
  }

  static Element refused(IpcError error) {
    return withError(Element.builder(REFUSED), error).build();
  }

  static Element request(long id, Element body) {
    return Element.builder(REQUEST).attribute("id", id).child(body).build();
  }

  static Request parseRequest(Element said) throws IpcException {
    if (!said.is(REQUEST)) {
      throw malformed("a client must send <request>, but this one sent " + name(said));
    }
    if (said.children().size() != 1) {
      throw malformed("a request has one body, but this has " + said.children().size());
    }
    return new Request(id(said), said.children().getFirst());
  }

  static Element reply(long id, Element body) {
    return Element.builder(REPLY).attribute("id", id).attribute("status", "ok").child(body).build();
  }

  static Element failure(long id, IpcError error) {
    return withError(Element.builder(REPLY).attribute("id", id).attribute("status", "error"), error)
        .build();
  }

  static Element event(Element body) {
    return Element.builder(EVENT).child(body).build();
  }

  static FromServer parseFromServer(Element said) throws IpcException {
    return switch (said.name()) {
      case EVENT -> new FromServer.Event(body(said).orElseGet(() -> Element.of(EVENT)));
      case REFUSED -> new FromServer.Refused(error(said));
      case REPLY ->
          said.attribute("status", "").equals("ok")
              ? new FromServer.Replied(id(said), body(said).orElseGet(() -> Element.of("ok")))
              : new FromServer.Failed(id(said), error(said));
      default -> throw malformed("a server must send <reply> or <event>, but sent " + name(said));
    };
  }

  static IpcException malformed(String reason) {
    return new IpcException(
        IpcException.Kind.MALFORMED,
        new IpcError("malformed", reason, "use a tool of the same version as the daemons"));
  }

  private static IpcException refused(String code, String reason, String remedy) {
    return new IpcException(IpcException.Kind.REFUSED, new IpcError(code, reason, remedy));
  }

  private static Optional<Element> body(Element said) {
    return said.children().stream().findFirst();
  }

  private static long id(Element said) throws IpcException {
    Long id = Longs.tryParse(said.attribute("id", ""));
    if (id == null) {
      throw malformed("a " + said.name() + " has a number as its id, but this has none");
    }
    return id;
  }

  private static Element.Builder withError(Element.Builder builder, IpcError error) {
    return builder
        .attribute("code", error.code())
        .attribute("reason", error.reason())
        .attribute("remedy", error.remedy());
  }

  private static IpcError error(Element said) {
    return new IpcError(
        said.attribute("code", "refused"),
        said.attribute("reason", "no reason given"),
        said.attribute("remedy", ""));
  }

  /** An element's name for an error message, shortened because a peer may send any length. */
  private static String name(Element said) {
    String name = said.name();
    return "<" + (name.length() > 40 ? name.substring(0, 40) + "..." : name) + ">";
  }
}
