#!/bin/bash
# Gives a trial its own /usr, /etc and /var (layers over the real ones), its own lab and its own cgroup.
# Several such machines can run at once, each with its own packages.
#   private-machine.sh start NAME
#   private-machine.sh exec NAME COMMAND...
#   private-machine.sh stop NAME               ends every process inside, and deletes the layers
set -euo pipefail
verb=${1:?start, exec or stop} name=${2:?the name of the machine}
shift 2
home=${TMPDIR:-/tmp}/private-machine/$name
cgroups=/sys/fs/cgroup/unified
[ -d $cgroups ] || cgroups=/sys/fs/cgroup
cgroup=$cgroups/own-$name

die() {
  echo "private-machine.sh: $*" >&2
  exit 1
}

case $verb in
start)
  [ ! -e "$home/pid" ] || die "$name is running"
  mkdir -p "$home/lab" /tmp/lab /run/netns "$cgroup"
  setsid unshare --mount --pid --fork --kill-child --propagation private "$0" inside "$name" </dev/null >"$home/log" 2>&1 &
  for _ in $(seq 200); do
    [ ! -s "$home/pid" ] || exit 0
    sleep 0.1
  done
  die "$name did not start: $(head -n 1 "$home/log")"
  ;;
inside)
  read -r pid _ </proc/self/stat
  # A layer hides the mounts below it, and on-debian mounts these two.
  kept=()
  for folder in "${JAVA_HOME:-}" "${SYSTOLE_IMAGE:-}"; do
    ! mountpoint -q "$folder" || kept+=("$folder")
  done
  for folder in "${kept[@]}"; do mount --bind --mkdir "$folder" "$home/kept$folder"; done
  for folder in usr etc var; do
    mkdir -p "$home/layer/$folder" "$home/workdir/$folder"
    mount -t overlay -o "lowerdir=/$folder,upperdir=$home/layer/$folder,workdir=$home/workdir/$folder" private-machine "/$folder"
  done
  for folder in "${kept[@]}"; do mount --move "$home/kept$folder" "$folder"; done
  mount --bind "$home/lab" /tmp/lab
  mount --bind "$cgroup" $cgroups
  mount -t tmpfs names /run/netns
  mount -t proc proc /proc
  echo "$pid" >"$home/pid"
  exec tini -- sleep infinity
  ;;
exec) exec nsenter -t "$(cat "$home/pid")" -m -p --wd="$PWD" "$@" ;;
stop)
  if pid=$(cat "$home/pid" 2>/dev/null) && kill -KILL "$pid" 2>/dev/null; then
    timeout 60 tail --pid="$pid" --sleep-interval=0.1 --follow /dev/null || die "$name does not end"
  fi
  [ ! -d "$cgroup" ] || find "$cgroup" -depth -type d -exec rmdir {} + || echo "$cgroup stays" >&2
  rm -rf --one-file-system "${home:?}"
  ;;
*) die "there is no verb $verb" ;;
esac
