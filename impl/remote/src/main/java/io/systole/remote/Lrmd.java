package io.systole.remote;

import com.google.common.primitives.Ints;
import io.systole.xml.Element;
import java.util.Objects;

/** Constants of the remote protocol. "lrmd" is the former name of Pacemaker's executor. */
public final class Lrmd {
  public static final int PORT = 3121;

  /** Pacemaker 2.1 and 3.0 accept this version. With a newer one, 3.0 would ask for schemas. */
  public static final String VERSION = "1.1";

  public static final String TYPE = "lrmd_remote_msg_type";
  public static final String ID = "lrmd_remote_msg_id";
  public static final String OPERATION = "lrmd_op";
  public static final String RESOURCE = "lrmd_rsc_id";

  /** An id that the requester of an operation chooses, and that the result repeats. */
  public static final String TOKEN = "lrmd_rsc_userdata_str";

  /** In the reply to a registration: the state in which the remote node wants to begin. */
  public static final String START_STATE = "node_start_state";

  /**
   * Only between Systole's daemons: the token of an operation whose agent waits for the cluster.
   */
  public static final String PAUSED = "systole_paused";

  /**
   * Only between Systole's daemons. The reply to a registration has it if the node can watch
   * resources. It is also the request for a watch, and in a notification it names the resource.
   */
  public static final String WATCH = "systole_watch";

  public static final String UNWATCH = "systole_unwatch";

  /** In a notification of a watch: the watched processes or unit, or the one that has ended. */
  public static final String SUBJECT = "systole_subject";

  public static final String EVIDENCE = "systole_evidence";

  /** Only between Systole's daemons: the child of a registration that asks for a join. */
  public static final String JOIN = "systole_join";

  /** The error code for a registration whose join tries to resume an ended connection. */
  public static final int NOT_RESUMED = -116;

  /** The request with a message for the executor of a joined node. It has no reply. */
  public static final String RELAY = "systole_relay";

  /** The notification with messages from the executor of a joined node. */
  public static final String NEWS = "systole_news";

  private Lrmd() {}

  /** A number in a message, or {@code otherwise} if there is none. */
  public static int number(Element message, String name, int otherwise) {
    return Objects.requireNonNullElse(Ints.tryParse(message.attribute(name, "")), otherwise);
  }
}
