# shellcheck shell=sh
# What the launchers beside it share; read with ". ", after `launcher` is set to the launcher's own path without links.

systole_home=${launcher:?}
systole_home=${systole_home%/*/*}

# A JDK's release file tells its version without starting it.
is_our_java() {
  [ -x "$1/bin/java" ] && [ -r "$1/release" ] || return 1
  while IFS='=' read -r release_key release_value || [ -n "$release_key" ]; do
    case $release_key=${release_value#\"} in
      JAVA_VERSION=2[5-9]* | JAVA_VERSION=[3-9][0-9]*) return 0 ;;
    esac
  done <"$1/release"
  return 1
}

find_java() {
  for home in "$systole_home/runtime" "$systole_home/java"; do # a package's own, or its link to the distribution's
    if is_our_java "$home"; then
      java=$home/bin/java
      return 0
    fi
  done
  if [ -n "${SYSTOLE_JAVA:-}" ] && is_our_java "${SYSTOLE_JAVA%/bin/java}"; then # that of the daemon whose agent calls
    java=$SYSTOLE_JAVA
    return 0
  fi
  if [ -n "${JAVA_HOME:-}" ] && is_our_java "$JAVA_HOME"; then
    java=$JAVA_HOME/bin/java
    return 0
  fi
  if java=$(command -v java); then
    java=$(readlink -f "$java")
    if is_our_java "${java%/bin/java}"; then
      return 0
    fi
  fi
  for home in /usr/lib/jvm/*; do
    if is_our_java "$home"; then
      java=$home/bin/java
      return 0
    fi
  done
  return 1
}

# The class path in one order, whatever the order of the folder: an archive of classes is made for one. A JVM opens each jar before the
# one that it needs, so what few processes use is last. The class SystemLogs says why these two are first.
set_class_path() {
  first_jars=
  early_jars=
  common_jars=
  last_jars=
  for jar in "$systole_home"/lib/*.jar "$systole_home"/lib/late/*.jar; do
    # A package has links with the names of an earlier release, for daemons that still run.
    case $jar in *-0.1.0-SNAPSHOT.jar) [ ! -L "$jar" ] || continue ;; esac
    case ${jar##*/} in
      systole-daemons-* | systole-tools-*) first_jars=$first_jars:$jar ;;
      systole-cluster-* | guava-*) early_jars=:$jar$early_jars ;;
      systole-* | failureaccess-* | aalto-* | stax2-* | pcollections-* | zstd-* | jing-*) common_jars=$common_jars:$jar ;;
      *) last_jars=$last_jars:$jar ;;
    esac
  done
  class_path=$first_jars$early_jars$common_jars$last_jars
  class_path=${class_path#:}
}

# Sets java, class_path, archive, build, boot and the options, or ends with what to do.
prepare_java() {
  if ! find_java; then
    echo "${0##*/}: Systole needs Java 25: install a JDK 25 and set JAVA_HOME to it" >&2
    exit 78
  fi
  set_class_path
  # What every process of ours is started with. SYSTOLE_ARCHIVE is the folder of the archives of loaded classes that
  # systole-archive makes; a JVM that has none, or that is another than the one that made it, starts without, and slower.
  archive=${SYSTOLE_ARCHIVE:-$systole_home/archive}
  # The build is part of an archive's name. Before 25.0.4, Java takes the archived classes also if the jars have changed (JDK-8377932).
  build=
  [ ! -r "$systole_home/build-id" ] || read -r build <"$systole_home/build-id" || true # the line has no end
  boot=unknown
  [ ! -r /proc/sys/kernel/random/boot_id ] || read -r boot </proc/sys/kernel/random/boot_id
  # With the classes that zstd-jni has for Java 22 and later, its first use takes four times as long.
  common_options="-Djdk.util.jar.version=21 -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData --enable-native-access=ALL-UNNAMED
    --sun-misc-unsafe-memory-access=allow"
  # The shell splits common_options at blanks. So each option with a path has a variable of its own.
  home_option=-Dsystole.home=$systole_home
  native_option=-Djffi.boot.library.path=$systole_home/lib/late/jni
  cache_option=
  # Unless it is named, the first socket has every jar searched for another provider.
  common_options="$common_options -Djava.nio.channels.spi.SelectorProvider=sun.nio.ch.EPollSelectorProvider"
}

# Remembers the limits that agents are to have, before a JVM raises its own. A daemon's launcher finds those of its supervisor.
remember_limits() {
  # shellcheck disable=SC3045 # dash and bash have it
  export SYSTOLE_AGENT_OPEN_FILES="${SYSTOLE_AGENT_OPEN_FILES:-$(ulimit -Sn)}"
}

# Names the variables that the unit and its drop-ins set, so that agents receive them. Those of systemd and of the JVM are left out.
remember_unit_variables() {
  [ "${SYSTEMD_EXEC_PID:-}" = $$ ] || return 0
  own='PATH|LANG|LANGUAGE|LC_.*|USER|LOGNAME|SHELL|TERM|INVOCATION_ID|JOURNAL_STREAM|NOTIFY_SOCKET|WATCHDOG_(PID|USEC)|SYSTEMD_.*'
  own="$own|MEMORY_PRESSURE_.*|LISTEN_(FDS|PID|FDNAMES)|(RUNTIME|STATE|CACHE|LOGS|CONFIGURATION|CREDENTIALS)_DIRECTORY"
  own="$own|JAVA_TOOL_OPTIONS|JDK_JAVA_OPTIONS|_JAVA_OPTIONS|CLASSPATH|SYSTOLE_.*"
  SYSTOLE_AGENT_VARIABLES=$(tr '\n\0' ' \n' </proc/$$/environ | cut -d= -f1 | grep -vxE "$own" | tr '\n' ' ')
  export SYSTOLE_AGENT_VARIABLES
}

# An archive holds no machine code: its disk may move to another processor.
archive_options="-XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching -XX:-AOTStubCaching"

# Whether a JVM starts with the archive $1, and finds its checksums right.
starts_with_archive() {
  # shellcheck disable=SC2086,SC3045
  (
    ulimit -c 0
    timeout 120 "$java" $common_options $archive_options -Xmx256m -XX:AOTMode=on "-XX:AOTCache=$1" -XX:+VerifySharedSpaces \
      -XX:+SuppressFatalErrorMessage -cp "$class_path" -version
    exit # this shell reports a crash, and its output is dropped
  ) </dev/null >/dev/null 2>&1
}

# Whether the archive $1 may be used. It is tried once after each boot and each change, and a file beside it records the success.
is_sound_archive() {
  tried_in='' tried_by='' mark=${1%.aot}.tried
  [ ! -r "$mark" ] || read -r tried_in tried_by <"$mark" || true
  # shellcheck disable=SC3013 # dash and bash have it
  if [ "$tried_in" = "$boot" ] && [ "$tried_by" -ef "$java" ] && [ "$mark" -nt "$1" ]; then
    return 0
  fi
  if [ ! -w "${1%/*}" ]; then # a trial at each start would cost more than the checksums alone
    archive_options="$archive_options -XX:+VerifySharedSpaces"
    return 0
  fi
  starts_with_archive "$1" && mark_as_sound "$1"
}

mark_as_sound() {
  (umask 022 && echo "$boot $java" >"${1%.aot}.tried") 2>/dev/null || true
}

# Adds the archive of the kind $1 to the options. Fails if there is none that works.
# Mapped where it was made for, its pages need not be copied. Methods are compiled by their use, not by that in the rehearsal.
use_archive() {
  [ -r "$archive/$1.$build.aot" ] && is_sound_archive "$archive/$1.$build.aot" || return 1
  cache_option=-XX:AOTCache=$archive/$1.$build.aot
  common_options="$common_options $archive_options -Xlog:disable -XX:ArchiveRelocationMode=0 -XX:-AOTReplayTraining"
}

# What command line tools are started with besides: the console that can only ask and print, which takes a tenth of the time to find
# that the one with line editing takes.
tool_options=-Djdk.console=java.base

# Lowers mebibytes to the limits in the files named $3 of the cgroup $2 and of those above it, in the hierarchy $1.
obey_cgroup() {
  group=${2%/}
  while :; do
    if [ -r "$1$group/$3" ] && read -r bytes <"$1$group/$3"; then
      case $bytes in
        '' | *[!0-9]*) ;; # "max"
        *) [ $((bytes / 1048576)) -ge "$mebibytes" ] || mebibytes=$((bytes / 1048576)) ;;
      esac
    fi
    [ "$group" != "${group%/*}" ] || return 0
    group=${group%/*}
  done
}

# Sets mebibytes to the memory that this process can have. $1 is the root of the file system, or empty.
find_memory() {
  read -r _ kibibytes _ <"$1/proc/meminfo"
  mebibytes=$((kibibytes / 1024))
  [ -r "$1/proc/self/cgroup" ] || return 0
  while IFS=: read -r _ controllers path; do
    case $controllers in
      '') obey_cgroup "$1/sys/fs/cgroup" "$path" memory.max ;;
      memory) obey_cgroup "$1/sys/fs/cgroup/memory" "$path" memory.limit_in_bytes ;;
    esac
  done <"$1/proc/self/cgroup"
}

# Prints the most a heap may become, in megabytes: the $1th part of that memory, but from $2 to $3. It is no more than
# what is needed as long as a cluster is small.
heap_of() {
  find_memory ''
  heap=$((mebibytes / $1))
  [ "$heap" -ge "$2" ] || heap=$2
  [ "$heap" -le "$3" ] || heap=$3
  echo "$heap"
}

# Sets temporary to the first of the usual folders for temporary files that can be written: /tmp may be read-only.
find_temporary() {
  for temporary in "${TMPDIR:-/tmp}" /tmp /var/tmp "${XDG_RUNTIME_DIR:-/run}" /dev/shm; do
    if [ -d "$temporary" ] && [ -w "$temporary" ]; then
      return 0
    fi
  done
  temporary=/tmp
}

# Runs a command line tool: $1 is its main class.
run_tool() {
  prepare_java
  # In the C locale the JVM would lose all letters outside ASCII, in arguments, file names and output.
  case ${LC_ALL:-${LC_CTYPE:-${LANG:-C}}} in
    C | POSIX | *[Uu][Tt][Ff]*8) export LC_ALL=C.UTF-8 ;; # another UTF-8 locale may not be installed
  esac
  use_archive tools || true
  remember_limits
  find_temporary
  # shellcheck disable=SC2086
  exec "$java" $common_options "$home_option" "$native_option" ${cache_option:+"$cache_option"} $tool_options \
    "-Djava.io.tmpdir=$temporary" "-Xmx$(heap_of 4 256 4096)m" ${SYSTOLE_TOOL_OPTIONS:-} -cp "$class_path" "$@"
}

# Runs Pacemaker's command $1. For agents and scripts a daemon of their own user runs it, if it can: that saves the start of a JVM.
run_command() {
  daemon_socket=${SYSTOLE_RUN:-/run/systole}/scheduler.sock
  if [ ! -t 1 ] && [ -S "$daemon_socket" ] && [ -x "$systole_home/libexec/systole-relay" ]; then
    "$systole_home/libexec/systole-relay" "$daemon_socket" "$systole_home" "$@"
    relayed=$?
    [ "$relayed" = 199 ] || exit "$relayed"
  fi
  run_tool io.systole.tools.PacemakerCommands "$@"
}
