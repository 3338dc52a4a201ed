package io.systole.testing;

import com.google.common.collect.ImmutableList;
import io.systole.cib.history.ParameterDigest;
import io.systole.cib.options.OptionValues;
import io.systole.node.disk.LocalDisk;
import io.systole.node.snapshots.Snapshot;
import io.systole.node.snapshots.SnapshotCodec;
import io.systole.node.snapshots.SnapshotFiles;
import io.systole.node.snapshots.SnapshotKind;
import io.systole.scheduler.CachingPlanner;
import io.systole.testing.cibs.SampleCluster;
import io.systole.xml.Element;
import io.systole.xml.XmlException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/**
 * The snapshots of a failover of the {@link SampleCluster}, on 2026-01-01 in UTC: a state at 10:00,
 * the plan that moves {@code web} from the lost node {@code a} at 10:05:00.250, and a state at
 * 10:06. A failure quotes the password of {@code web}.
 */
public final class KeptFailover {

  public static final String PASSWORD = "former-password";
  public static final String PLAN_TIME = "2026-01-01T10:05:00.250Z";

  private static final String RUNS =
      "parameter password="
          + PASSWORD
          + " & f2317cad3d54cec5d7d7aa7d0bf35cf8 -> "
          + ParameterDigest.of(Map.of("password", PASSWORD))
          + " & location liking=1";

  private static final String ON_B =
      "uname='a' in_ccm='true' -> uname='x' in_ccm='true' & uname='b' in_ccm='true' crmd='online'"
          + " join='member' expected='member' -> uname='a' in_ccm='false' crmd='offline'"
          + " join='down' expected='down' & id='1' uname='x' -> id='2' uname='b'"
          + " & id='2' uname='a' -> id='1' uname='a'";

  private static final String FAILED =
      "</lrm_resource> -> <lrm_rsc_op id='web_last_failure_0' operation='monitor' call-id='2'"
          + " rc-code='1' op-status='0' interval='10000' transition-key='2:1:0:x'"
          + " exit-reason='refused "
          + PASSWORD
          + "'/></lrm_resource>";

  private KeptFailover() {}

  /** Writes them into the state folder of a node. */
  public static void write(Path state) throws IOException, XmlException {
    SnapshotFiles files = new SnapshotFiles(new LocalDisk(), state);
    add(files, SnapshotKind.STATE, "2026-01-01T10:00:00Z", RUNS);
    add(files, SnapshotKind.WARNING, PLAN_TIME, RUNS + " & " + SampleCluster.A_IS_LOST);
    add(files, SnapshotKind.STATE, "2026-01-01T10:06:00Z", RUNS + " & " + ON_B);
    add(files, SnapshotKind.STATE, "2026-01-01T11:00:00Z", RUNS + " & " + ON_B + " & " + FAILED);
  }

  private static void add(SnapshotFiles files, SnapshotKind series, String time, String changes)
      throws IOException, XmlException {
    Element cib = SampleCluster.cib(changes);
    Instant at = Instant.parse(time);
    boolean plan = series != SnapshotKind.STATE;
    Element graph =
        new CachingPlanner().planLive(cib, at.getEpochSecond(), Duration.ZERO).graph().toXml();
    ImmutableList<Snapshot.Decision> decisions =
        ImmutableList.of(
            new Snapshot.Decision(
                "Fence (reboot) a", ImmutableList.of("a"), Snapshot.Decision.FENCED),
            new Snapshot.Decision(
                "Move web from a to b", ImmutableList.of("web"), "web Started b"));
    Snapshot.Summary summary =
        new Snapshot.Summary(
            at.getEpochSecond(),
            "0.1.0",
            "n1",
            true,
            ImmutableList.of("n1"),
            plan ? graph.digest().toString() : "",
            plan ? decisions : ImmutableList.of(),
            0,
            ImmutableList.of());
    files.add(
        series,
        at.toEpochMilli(),
        SnapshotCodec.pack(new Snapshot(summary, cib)),
        OptionValues.NONE);
  }
}
