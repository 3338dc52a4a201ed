package io.systole.remote;

import com.google.common.primitives.Ints;
import io.systole.xml.Element;
import java.util.Objects;

/** Constants of the remote protocol. "lrmd" is the former name of Pacemaker's executor. */
public final class LrmdProtocol {
  public static final int PORT = 3121;

  /**
   * The version of the remote protocol that Systole announces. Pacemaker 2.1 and 3.0 accept it.
   * With a higher number, Pacemaker 3.0 would expect the host to send it CIB schema files.
   */
  public static final String VERSION = "1.1";

  public static final String TYPE = "lrmd_remote_msg_type";
  public static final String ID = "lrmd_remote_msg_id";
  public static final String OPERATION = "lrmd_op";
  public static final String RESOURCE = "lrmd_rsc_id";

  /** An id that the requester of an operation chooses, and that the result repeats. */
  public static final String TOKEN = "lrmd_rsc_userdata_str";

  /** In a registration reply: the remote node's wanted start state, such as standby. */
  public static final String START_STATE = "node_start_state";

  /** A Systole extension: the token of an operation whose timeout is paused. */
  public static final String PAUSED = "systole_paused";

  /**
   * A Systole extension: the command to watch a resource's process, and to report its end at once.
   * Two XML attributes have the same name. In a registration reply, the attribute announces that
   * this command is supported. In the report, the attribute names the resource.
   */
  public static final String WATCH = "systole_watch";

  public static final String UNWATCH = "systole_unwatch";

  /** The XML attribute that names the processes or systemd unit being watched for a crash. */
  public static final String SUBJECT = "systole_subject";

  public static final String EVIDENCE = "systole_evidence";

  /**
   * A Systole extension: a child element of the registration. The element asks to use the remote
   * node's Systole executor, which keeps its own history. Without the element, the host requests
   * single agent runs.
   */
  public static final String JOIN = "systole_join";

  /** The error code for a registration that tries to resume a connection that has ended. */
  public static final int NOT_RESUMED = -116;

  /** Carries a message from the host to a remote node's Systole executor. It has no reply. */
  public static final String RELAY = "systole_relay";

  /** Carries a message from a remote node's Systole executor to the host. */
  public static final String NEWS = "systole_news";

  private LrmdProtocol() {}

  public static int number(Element message, String name, int otherwise) {
    return Objects.requireNonNullElse(Ints.tryParse(message.attribute(name, "")), otherwise);
  }
}
