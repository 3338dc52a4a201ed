package io.systole.admin.status;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Longs;
import io.systole.admin.AdminException;
import io.systole.admin.access.ClusterClient;
import io.systole.xml.Element;
import java.time.Instant;
import java.util.Optional;

/** The fencing operations that the cluster remembers, the oldest first. */
public record FenceHistory(ImmutableList<Fencing> fencings) {

  public enum Status {
    PENDING,
    OK,
    FAILED
  }

  /**
   * One fencing operation.
   *
   * @param action {@code reboot}, {@code off} or {@code on}
   * @param executor the node that ran the fence agent
   * @param client the requesting program; {@code controller} if the cluster itself asked
   * @param origin the node of the requesting program
   * @param reason why the fencing failed, or the empty string
   */
  public record Fencing(
      String id,
      String target,
      String action,
      Status status,
      Optional<String> executor,
      String client,
      String origin,
      Optional<Instant> started,
      Optional<Instant> finished,
      String reason) {}

  public static FenceHistory of(ClusterClient cluster) throws AdminException {
    return of(cluster.fenceHistory());
  }

  static FenceHistory of(Element history) {
    return new FenceHistory(
        history.children("fenced").stream().map(FenceHistory::read).collect(toImmutableList()));
  }

  private static Fencing read(Element fenced) {
    return new Fencing(
        fenced.id(),
        fenced.attribute("target", ""),
        fenced.attribute("action", ""),
        switch (fenced.attribute("status", "")) {
          case "ok" -> Status.OK;
          case "pending" -> Status.PENDING;
          default -> Status.FAILED;
        },
        fenced.attribute("executor"),
        fenced.attribute("client", ""),
        fenced.attribute("client-node", ""),
        fenced.attribute("started").map(Longs::tryParse).map(Instant::ofEpochSecond),
        fenced.attribute("finished").map(Longs::tryParse).map(Instant::ofEpochSecond),
        fenced.attribute("reason", ""));
  }
}
