#!/bin/bash
# Runs several nodes on one machine. A node is a set of namespaces with a cable into a bridge.
#   cluster.sh up N                   makes the network and the power switch, and starts node1 to nodeN
#   cluster.sh down                   switches all nodes off and removes the namespaces
#   cluster.sh exec NODE COMMAND...   runs a command on a node, with LAB_PATH as its PATH if that is set
#   cluster.sh sh NODE                opens a shell on a node
#   cluster.sh start|stop NODE        starts or stops the cluster manager of a node
#   cluster.sh on|off|reboot NODE     uses the power switch
#   cluster.sh kill NODE              takes the power without the switch
#   cluster.sh cut|heal NODE          unplugs or plugs in the cables of a node
#   cluster.sh pid NODE               prints the first process of a node, or nothing if it is off
#   cluster.sh status                 prints power and quorum of each node
#   cluster.sh wait-quorum|wait-online [SECONDS]
# lab/README.md lists the variables that `up` reads.
set -u
readonly home=/tmp/lab
readonly run=$home/run nodes=$home/nodes lib=$home/lib self=$home/cluster.sh net=10.77

# The nodes see only this folder of the machine's /tmp, so everything runs from a copy there.
if [ "$(readlink -f "$0")" != $self ]; then
  if [ ! -S $run/power.sock ]; then
    mkdir -p $home
    cp -r "$(dirname "$(readlink -f "$0")")"/. $home/ || exit
  fi
  exec $self "$@"
fi

cgroups=/sys/fs/cgroup/unified
[ -d $cgroups ] || cgroups=/sys/fs/cgroup
mkdir -p $run $nodes
# shellcheck source=/dev/null # `up` writes it
[ "${1:-}" = up ] || [ ! -f $run/env ] || . $run/env
: "${LAB_TRANSPORT:=knet}" "${LAB_TOKEN:=1000}" "${LAB_CRYPTO:=none}" "${LAB_LINKS:=1}" "${LAB_N:=0}"
: "${LAB_STACK:=pacemaker}" "${LAB_AUTOSTART:=1}" "${LAB_INIT:=tini}"
# Just over token plus consensus time: a fenced node must not return before the ring has dropped it.
: "${LAB_BOOT_DELAY:=$(awk "BEGIN { print $LAB_TOKEN * 0.0022 + 0.3 }")}"

die() {
  echo "cluster.sh: $*" >&2
  exit 1
}

pid_of() {
  local pid
  pid=$(cat "$nodes/$1/pid" 2>/dev/null) && [ -n "$pid" ] || return 0
  case $(cat "/proc/$pid/root/proc/1/comm" 2>/dev/null) in tini | systemd) echo "$pid" ;; esac
}

power() {
  printf '%s\n' "$*" | socat -t 60 - UNIX-CONNECT:$run/power.sock
}

stack_script() {
  case $LAB_STACK in
  /*) echo "$LAB_STACK" ;;
  *) echo "$lib/stack-$LAB_STACK.sh" ;;
  esac
}

# Replaces this shell by the command $2... on the node $1.
in_node() {
  local pid
  pid=$(pid_of "$1")
  [ -n "$pid" ] || die "$1 is off"
  shift
  exec nsenter -t "$pid" -m -u -i -n -p --wd=/ env -i HOME=/root "TERM=${TERM:-dumb}" LANG=C.UTF-8 \
    "PATH=${LAB_PATH:-/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin}" "$@"
}

corosync_conf() {
  local i
  printf 'totem {\n'
  printf '  %s\n' 'version: 2' 'cluster_name: lab' "transport: $LAB_TRANSPORT" "token: $LAB_TOKEN" 'token_coefficient: 0'
  [ -z "${LAB_TOTEM:-}" ] || printf '  %s\n' "$LAB_TOTEM"
  if [ "$LAB_TRANSPORT" = knet ] && [ "$LAB_CRYPTO" != none ]; then
    printf '  %s\n' "crypto_cipher: $LAB_CRYPTO" 'crypto_hash: sha256'
  elif [ "$LAB_TRANSPORT" = udp ]; then
    printf '  %s\n' 'interface {' '  linknumber: 0' "  bindnetaddr: $net.0.0" '  mcastaddr: 239.255.77.1' '  mcastport: 5405' '}'
  fi
  printf '}\nquorum {\n  provider: corosync_votequorum\n'
  if [ -n "${LAB_QUORUM:-}" ]; then
    printf '  %s\n' "$LAB_QUORUM"
  elif [ "$LAB_N" = 2 ]; then
    printf '  two_node: 1\n'
  fi
  printf '}\nlogging {\n'
  printf '  %s\n' 'to_stderr: no' 'to_syslog: no' 'to_logfile: yes' 'logfile: /var/log/corosync/corosync.log' \
    'timestamp: hires' 'debug: off'
  printf '}\nnodelist {\n'
  for i in $(seq "$LAB_N"); do
    printf '  %s\n' 'node {' "  name: node$i" "  nodeid: $i" "  ring0_addr: $net.0.$i"
    [ "$LAB_LINKS" != 2 ] || printf '    ring1_addr: %s\n' "$net.1.$i"
    printf '  }\n'
  done
  printf '}\n'
}

links() {
  seq 0 $((LAB_LINKS - 1))
}

make_network() {
  local link i
  ip netns add lab-sw
  ip -n lab-sw link set lo up
  for link in $(links); do
    # The network has no querier, so snooping would drop multicast packets.
    ip -n lab-sw link add "br$link" type bridge mcast_snooping 0
    ip -n lab-sw link set "br$link" up
  done
  for i in $(seq "$LAB_N"); do
    ip netns add "lab-node$i"
    ip -n "lab-node$i" link set lo up
    for link in $(links); do
      ip -n "lab-node$i" link add "eth$link" type veth peer name "n${i}l$link" netns lab-sw
      ip -n lab-sw link set "n${i}l$link" master "br$link" up
      ip -n "lab-node$i" addr add "$net.$link.$i/24" dev "eth$link"
      ip -n "lab-node$i" link set "eth$link" up
    done
  done
}

# Makes what Debian's package pacemaker would bring, and installs the lab's fence agent.
prepare_machine() {
  mkdir -p /var/lib/pacemaker
  getent group haclient >/dev/null || groupadd --system haclient
  getent passwd hacluster >/dev/null || useradd --system --gid haclient --no-create-home hacluster
  # Several labs may do this at once.
  flock /usr/sbin install --compare -m 755 $lib/fence_lab /usr/sbin/fence_lab
}

prepare_node() {
  local disk=$nodes/$1 i
  mkdir -p "$disk"/{etc/corosync/uidgid.d,var/{lib,log}/{corosync,pacemaker},state}
  install -d -m 750 -o hacluster -g haclient "$disk"/var/lib/pacemaker/{blackbox,cib,cores,pengine}
  install -d -m 770 -o hacluster -g haclient "$disk/var/log/pacemaker"
  corosync_conf >"$disk/etc/corosync/corosync.conf"
  [ ! -f $run/authkey ] || install -m 400 $run/authkey "$disk/etc/corosync/authkey"
  echo "127.0.0.1 localhost" >"$disk/etc/hosts"
  for i in $(seq "$LAB_N"); do echo "$net.0.$i node$i"; done >>"$disk/etc/hosts"
  echo "$1" >"$disk/etc/hostname"
}

remove_cgroup() {
  [ ! -d "$cgroups/lab-$1" ] || find "$cgroups/lab-$1" -depth -type d -exec rmdir {} \;
}

# Only the power switch calls this.
boot() {
  local namespaces=(--mount --uts --ipc --pid)
  rm -f "$nodes/$1/pid" "$nodes/$1"/state/*
  if [ "$LAB_INIT" = systemd ]; then
    remove_cgroup "$1"
    mkdir -p "$cgroups/lab-$1"
    echo $BASHPID >"$cgroups/lab-$1/cgroup.procs"
    namespaces+=(--cgroup)
  fi
  exec nsenter "--net=/run/netns/lab-$1" unshare "${namespaces[@]}" --fork --propagation private \
    $lib/node-init.sh "$1" "$(stack_script)" "$LAB_AUTOSTART" "$LAB_INIT" "$LAB_BOOT_DELAY" \
    >"$nodes/$1/console.log" 2>&1 </dev/null
}

# Repeats the command $2... until it succeeds, for at most $1 pauses of 0.2 s.
await() {
  local _
  for _ in $(seq "$1"); do
    "${@:2}" && return 0
    sleep 0.2
  done
  return 1
}

up() {
  local i
  [ ! -S $run/power.sock ] || die "the lab is up already; $self down ends it"
  rm -rf "${nodes:?}"/* $run/{env,authkey}
  prepare_machine
  declare -p LAB_{TRANSPORT,TOKEN,CRYPTO,LINKS,STACK,AUTOSTART,INIT,BOOT_DELAY,N} >$run/env
  [ "$LAB_CRYPTO" = none ] || corosync-keygen -l -k $run/authkey >/dev/null
  make_network
  for i in $(seq "$LAB_N"); do prepare_node "node$i"; done
  setsid /usr/bin/python3 $lib/powerd.py </dev/null >>$run/powerd.out 2>&1 &
  await 150 test -S $run/power.sock || die "the power switch did not start; see $run/powerd.out"
  for i in $(seq "$LAB_N"); do power on "node$i"; done
}

down() {
  local i name
  for i in $(seq "$LAB_N"); do [ -z "$(pid_of "node$i")" ] || power off "node$i"; done
  [ ! -S $run/power.sock ] || power quit
  rm -f $run/power.sock
  for name in $(ip netns list | awk '/^lab-/ { print $1 }'); do ip netns del "$name"; done
  for i in $(seq "$LAB_N"); do remove_cgroup "node$i"; done
}

set_cables() {
  local link
  for link in $(links); do ip -n lab-sw link set "n${1#node}l$link" "$2"; done
}

all_in_ring() {
  in_node node1 corosync-quorumtool -s 2>/dev/null | grep -Eq "^Nodes: +$LAB_N$"
}

all_online() {
  [ "$(in_node node1 crm_mon -1 --output-as=xml 2>/dev/null | grep -c '<node .*online="true".*pending="false"')" = "$LAB_N" ]
}

status() {
  local i pid
  for i in $(seq "$LAB_N"); do
    pid=$(pid_of "node$i")
    if [ -z "$pid" ]; then
      echo "node$i: off"
    else
      echo "node$i: on (pid $pid)"
      in_node "node$i" corosync-quorumtool -s 2>&1 | sed -En 's/^(Nodes|Quorate|Ring ID|Node ID|Cannot)/    &/p'
    fi
  done
}

case ${1:-} in
up) LAB_N=${2:?up needs the number of nodes} && up ;;
down) down ;;
exec) in_node "${@:2}" ;;
sh) in_node "$2" bash -l ;;
start | stop) in_node "$2" "$(stack_script)" "$1" ;;
on | off | reboot) power "$1" "$2" ;;
_boot) boot "$2" ;;
cut) set_cables "$2" down ;;
heal) set_cables "$2" up ;;
kill) kill -9 "$(pid_of "$2")" ;;
pid) pid_of "$2" ;;
wait-quorum) await $((${2:-30} * 5)) all_in_ring ;;
wait-online) await $((${2:-60} * 5)) all_online ;;
status) status ;;
*) sed -n '2,/^set/s/^# //p' "$0" ;;
esac
