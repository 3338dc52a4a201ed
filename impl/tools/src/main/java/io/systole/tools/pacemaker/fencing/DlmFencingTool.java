package io.systole.tools.pacemaker.fencing;

import com.google.common.io.ByteStreams;
import com.google.common.primitives.Longs;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.nodes.NodeFencing;
import io.systole.node.config.NodeConfiguration;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.pacemaker.PacemakerCommand;
import io.systole.tools.pacemaker.PacemakerOptions;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Properties;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/**
 * {@code dlm_stonith}: the fence agent that {@code dlm_controld} runs for a lost node. DLM gives
 * that node's locks to other nodes as soon as the agent exits with status 0.
 */
public final class DlmFencingTool implements PacemakerCommand {

  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final int MAX_INPUT_BYTES = 1 << 16;

  /**
   * A fencing request from DLM.
   *
   * @param node the node's id in Corosync
   * @param failTime when the node failed, in seconds since 1970; if empty, the node is always
   *     fenced anew
   */
  record Request(long node, Optional<Long> failTime) {

    static Request of(CommandLine line, InputStream input) throws AdminException {
      Properties given = line.hasOption("node") ? new Properties() : read(input);
      String node = line.getOptionValue("node", given.getProperty("node", ""));
      String time = line.getOptionValue("fail-time", given.getProperty("fail_time", "0"));
      return new Request(
          number("node", node), Optional.of(number("fail_time", time)).filter(at -> at > 0));
    }

    /**
     * Whether the given fencing turned the node off or rebooted it after DLM saw the node fail.
     *
     * <p>A jump of the wall clock is harmless here. The jump may cause one needless fencing. Or an
     * older fencing may be accepted, which is safe because the node has not rejoined since.
     */
    boolean isMetBy(FencingStillInEffect fencing, Instant now) {
      return !fencing.action().equals("on")
          && failTime
              .map(failed ->
                  Duration.ofSeconds(now.getEpochSecond() - failed).plusNanos(now.getNano()))
              .filter(fencing::endedWithin)
              .isPresent();
    }

    private static Properties read(InputStream input) throws AdminException {
      try {
        byte[] bytes = ByteStreams.limit(input, MAX_INPUT_BYTES).readAllBytes();
        Properties given = new Properties();
        given.load(new StringReader(new String(bytes, StandardCharsets.UTF_8)));
        return given;
      } catch (IOException | IllegalArgumentException e) {
        throw new AdminException(
            Kind.NO_INPUT, "standard input can't be read: " + e, "Give lines NAME=VALUE.");
      }
    }

    private static long number(String name, String text) throws AdminException {
      Long number = Longs.tryParse(text.strip());
      if (number == null || number < 0) {
        throw AdminException.usage(
            name + " is '" + text + "', expected is a number", "See: dlm_stonith --help");
      }
      return number;
    }
  }

  @Override
  public String name() {
    return "dlm_stonith";
  }

  @Override
  public String summary() {
    return "Fence a node for DLM, unless the cluster has done so since it failed. Without options,"
        + " the lines node=ID and fail_time=SECONDS are read from standard input.";
  }

  @Override
  public Options options() {
    return new PacemakerOptions()
        .value("n", "node", "ID", "The node's id in Corosync.")
        .value("t", "fail-time", "SECONDS", "When DLM has lost the node, in seconds since 1970.")
        .get();
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    Request request = Request.of(line, System.in);
    String node = nameOf(context, request.node());
    if (FencingStillInEffect.of(context, node)
        .filter(last -> request.isMetBy(last, Instant.now()))
        .isEmpty()) {
      NodeFencing.fenceAtOnce(
          context, NodeFencing.request(node, "reboot", TIMEOUT).with("client", name()));
    }
    return ExitCode.OK;
  }

  /** Finds a node by id. Ids are compared as signed 32-bit numbers, as DLM prints them. */
  private static String nameOf(Context context, long id) throws AdminException {
    for (NodeConfiguration.Member member : context.configuration().engine().members()) {
      if ((int) member.id() == (int) id) {
        return member.node().value();
      }
    }
    throw new AdminException(Kind.NO_SUCH, "no node has the id " + id, "See: crm_node --list");
  }
}
