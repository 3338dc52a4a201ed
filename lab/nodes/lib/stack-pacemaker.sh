#!/bin/sh
# A stack for the lab: Corosync and Debian's Pacemaker, without systemd. Start and stop concern only Pacemaker.
export PCMK_logfile=/var/log/pacemaker/pacemaker.log PCMK_logfacility=none
# shellcheck source=/dev/null # a trial may write more variables there
[ ! -r /tmp/lab/run/pacemaker.env ] || . /tmp/lab/run/pacemaker.env
case $1 in
boot) setsid -w corosync && "$0" start ;;
start) setsid pacemakerd -f </dev/null >>/var/log/pacemaker/console.log 2>&1 & ;;
stop)
  pid=$(pidof -s pacemakerd) || exit 0
  kill -TERM "$pid"
  timeout 300 tail --pid="$pid" --sleep-interval=0.05 --follow /dev/null
  ;;
status) crm_mon -1 ;;
esac
