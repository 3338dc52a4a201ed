#!/bin/sh
# A stack for the lab: Corosync alone.
case $1 in
boot | start) pidof corosync >/dev/null || corosync ;; # it forks, and returns when it is ready
stop) corosync-cfgtool -H >/dev/null 2>&1 ;;
status) corosync-quorumtool -s ;;
esac
