#!/bin/sh
# Runs after another package has changed Pacemaker's daemons or agents, or the distribution's Java. $2 has those folders.
set -e
if [ "$1" = triggered ]; then
  /usr/lib/systole/libexec/shared-paths repair
  case " $2" in
  *" /usr/lib/jvm/"*) /usr/lib/systole/libexec/renew-java --updated ;;
  esac
  # An update of Pacemaker stops pacemaker.service, which is Systole after a takeover. It does not start an alias again.
  case " $2" in
  *" /usr/lib/pacemaker"*)
    if [ -d /run/systemd/system ] && [ -e /usr/sbin/pacemakerd.pacemaker ] &&
      [ "$(systemctl show -P Id pacemaker.service)" = systole.service ] &&
      [ "$(systemctl show -P ActiveState systole.service)" = inactive ]; then
      if systemctl --quiet is-enabled systole.service; then
        echo "systole: the node is stopped after the update of Pacemaker; starting it" >&2
        systemctl start --no-block systole.service
      else
        echo "systole: the node is stopped after the update of Pacemaker; start it with: systemctl start systole" >&2
      fi
    fi
    ;;
  esac
  exit 0
fi
