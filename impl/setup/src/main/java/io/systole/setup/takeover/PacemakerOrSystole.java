package io.systole.setup.takeover;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.base.Ascii;
import io.systole.admin.shell.ScriptRunner;
import io.systole.xml.Element;
import java.nio.file.Path;
import java.time.ZoneId;

/** Pacemaker or Systole, with the scripts that switch a node to it. Scripts are idempotent. */
public enum PacemakerOrSystole {
  PACEMAKER("/var/lib/pacemaker/lrm/secrets"),
  SYSTOLE("/var/lib/systole/secrets");

  /**
   * A script that stops Systole and then Pacemaker. While Systole's unit is enabled, the name
   * "pacemaker" is its alias. So systemctl reaches the real Pacemaker only after Systole is
   * disabled.
   */
  static final String STOP_BOTH =
      """
      systemctl stop systole; systemctl disable systole; systemctl disable pacemaker
      systemctl stop pacemaker & stop=$!
      # A pacemakerd that was started beside SBD waits for it at its end, also if SBD is gone.
      for try in $(seq 600); do
        systemctl is-active pacemaker | grep -qxE 'active|deactivating' || break
        if ! systemctl -q is-active sbd &&
            crmadmin --pacemakerd --output-as=xml 2>&1 | grep -q shutdown_complete; then
          systemctl kill --kill-who=main --signal=KILL pacemaker || true
        fi
        sleep 0.5
      done
      wait $stop
      """;

  private static final String PREPARE =
      """
      if [ ! -e "$kept/done" ]; then
        mkdir -p -m 700 "$kept" /var/lib/systole
        for state in /var/lib/pacemaker/cib /var/lib/systole/cib /var/lib/systole/cib-history \\
            /var/lib/systole/executor "$new"; do
          [ ! -e "$state" ] || mv "$state" "$kept/$(echo "${state#/var/lib/}" | tr / -)"
        done
        touch "$kept/done"
      fi
      install -d -m 750 -o hacluster -g haclient /var/lib/pacemaker/cib
      [ ! -d "$old" ] || { mkdir -p "$new" && cp -a "$old/." "$new"; }
      # A manager removes only its own file, and with the other's a unit could not stop before it.
      for file in /run/systemd/system/*.d/"50-$from.conf"; do
        [ ! -e "$file" ] || mv "$file" "${file%/*}/50-$to.conf"
      done
      systemctl daemon-reload
      /usr/lib/systole/libexec/shared-paths "$paths"
      """;

  private final String secrets;

  PacemakerOrSystole(String secrets) {
    this.secrets = secrets;
  }

  public PacemakerOrSystole other() {
    return this == SYSTOLE ? PACEMAKER : SYSTOLE;
  }

  /** Adapts a CIB to this manager. Systole needs the time zone for rules as a cluster option. */
  public Element reading(Element cib) {
    return this == SYSTOLE ? TakeoverChecks.withTimeZone(cib, ZoneId.systemDefault()) : cib;
  }

  Path secrets() {
    return Path.of(secrets);
  }

  public String unit() {
    return Ascii.toLowerCase(name());
  }

  /**
   * A script that prepares a node for the cluster manager that takes over (this constant). It moves
   * Pacemaker's and Systole's stored state into {@code kept}, so the new manager starts empty. It
   * also copies the secrets, and points commands such as {@code crm_mon} to the new manager.
   */
  String prepare(Path kept) {
    return lenientFormat(
        "from=%s to=%s kept=%s old=%s new=%s paths=%s\n%s",
        other().unit(),
        unit(),
        ScriptRunner.quoted(kept.toString()),
        other().secrets,
        secrets,
        this == SYSTOLE ? "claim" : "release",
        PREPARE);
  }
}
