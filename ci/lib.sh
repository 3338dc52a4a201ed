# shellcheck shell=bash
# Shared by the scripts beside it: `. ci/lib.sh`, then `need_jdk` and `maven ARGUMENTS`.
# Reads: JAVA_HOME, PATH, MVNW_REPOURL, SYSTOLE_YES, SYSTOLE_JDK_URL, SYSTOLE_IMAGE, SYSTOLE_SUITES,
# SYSTOLE_INSTALL_NOTHING.
# Sets: top (the folder of the project), suites, JAVA_HOME.
# Each script has the option --yes, which answers its questions. It is taken out of the script's arguments here.

top=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
readonly jdk_version=25
# The folder of Pacemaker's test data. A relative path begins at the checkout, as it does for the Java tests.
suites=${SYSTOLE_SUITES:-../shared}
[[ $suites == /* ]] || suites=$top/$suites

for argument; do
  shift
  if [ "$argument" = --yes ]; then export SYSTOLE_YES=1; else set -- "$@" "$argument"; fi
done
unset argument

say() { printf '%s\n' "$*" >&2; }

die() {
  say "$*"
  exit 1
}

# Ends a test that cannot run here. ci/test lists the reason.
skip() {
  say "SKIPPED: $*"
  exit 77
}

. "$top/ci/jdk.sh"
. "$top/ci/modules.sh"

# Whether $1 is the home of a JDK (with a compiler) of our version.
is_our_jdk() {
  [ -x "$1/bin/javac" ] && "$1/bin/javac" -version 2>&1 | grep -Eq "^javac ${jdk_version}([.+-]|$)"
}

# Prints the home of a JDK of our version, if one is installed.
installed_jdk() {
  local home javac
  if [ -n "${JAVA_HOME:-}" ] && is_our_jdk "$JAVA_HOME"; then
    printf '%s\n' "$JAVA_HOME"
    return 0
  fi
  if javac=$(command -v javac); then
    home=$(dirname "$(dirname "$(readlink -f "$javac")")")
    if is_our_jdk "$home"; then
      printf '%s\n' "$home"
      return 0
    fi
  fi
  for home in /usr/lib/jvm/*; do
    if is_our_jdk "$home"; then
      printf '%s\n' "$home"
      return 0
    fi
  done
  return 1
}

# Installs the Debian packages $@, if this is Debian, we are root, and it knows them. Scripts that run at once take turns.
install_package() (
  [ -z "${SYSTOLE_INSTALL_NOTHING:-}" ] || exit 1
  [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null || exit 1
  exec {lock}</etc/apt
  flock --timeout 1800 "$lock" || exit 1
  if ! apt-get install --simulate "$@" >/dev/null 2>&1; then
    apt-get update -qq >/dev/null 2>&1 || exit 1
    apt-cache show "$@" >/dev/null 2>&1 || exit 1
  fi
  say "installing Debian's $*"
  output=$(DEBIAN_FRONTEND=noninteractive apt-get install -y -qq "$@" 2>&1 {lock}<&-) && exit 0
  say "$* was not installed: $(tail -n 3 <<<"$output")"
  exit 1
)

# Whether the Debian packages $@ are there. Those that are missing are installed first.
have_packages() {
  local package missing=()
  for package; do
    [[ $(dpkg-query -W -f='${Status}' "$package" 2>/dev/null) == *'ok installed'* ]] || missing+=("$package")
  done
  [ "${#missing[@]}" = 0 ] || install_package "${missing[@]}"
}

# Finds a JDK, or installs Debian's, or downloads one if the user agrees. Ends the script if there is none.
need_jdk() {
  local home
  if ! home=$(installed_jdk || cached_jdk); then
    install_package "openjdk-${jdk_version}-jdk-headless" || true
    home=$(installed_jdk || offer_jdk) || die "Systole needs a JDK ${jdk_version}: install one (for example Temurin" \
      "${jdk_version} or Debian's openjdk-${jdk_version}-jdk-headless) and set JAVA_HOME to it."
  fi
  export JAVA_HOME="$home"
  export PATH="$JAVA_HOME/bin:$PATH"
}

# Sets `image` to the one that SYSTOLE_IMAGE names, or builds one. Arguments are given to ci/build.
# shellcheck disable=SC2120,SC2034 # few callers have arguments, and all read `image`
need_image() {
  need_jdk
  image=${SYSTOLE_IMAGE:-$top/impl/dist/target/systole}
  [ -n "${SYSTOLE_IMAGE:-}" ] || "$top/ci/build" "$@"
}

# Runs Maven on the whole project: the one on PATH, or the wrapper's.
maven() {
  (
    cd "$top" || exit 1
    # The profile compiled uses the classes as they are, beside other runs of Maven.
    [[ " $* " == *" -Pcompiled "* ]] || forget_stale_classes
    if command -v mvn >/dev/null; then
      exec mvn -B -ntp "$@"
    fi
    exec ./mvnw -B -ntp "$@"
  )
}

# Runs Maven with the arguments $2... and the log $1. Shows only the errors of a failure.
quiet_maven() {
  local log=$1
  shift
  mkdir -p "$(dirname "$log")"
  # With --fail-never its status is 0 after a failure.
  maven "$@" >"$log" 2>&1 && ! grep -aq '^\[ERROR\] Failed to execute goal' "$log" && return 0
  grep -aE '^\[(ERROR|WARNING)\] .' "$log" | grep -av '^\[WARNING\] Tests run' | sed '/-> \[Help 1\]/q' >&2 || true
  say "Maven has FAILED; its whole output is in $log"
  return 1
}

# Replaces the script by the module $1 of tests/runner, with the arguments $2... It installs nothing, and removes the
# caller's settings that would change a result.
run_tests() {
  JAVA_HOME=$(installed_jdk || cached_jdk) || die "The tests need a JDK ${jdk_version}. Set JAVA_HOME, or let ci/build get one."
  python3 -c 'import sys; sys.exit(sys.version_info < (3, 11))' || die "The tests need Python 3.11 or later."
  unset "${!CIB_@}" "${!PCMK_@}" "${!OCF_@}" "${!HA_@}" SYSTOLE_{ARCHIVE,CONFIG,RUN} NOTIFY_SOCKET LANGUAGE CDPATH
  # A JVM reports these options on its standard error, which tests read. Maven may need them for a proxy.
  export MAVEN_OPTS="${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-} ${MAVEN_OPTS:-}"
  unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
  export JAVA_HOME PATH=$JAVA_HOME/bin:$PATH LC_ALL=C.UTF-8 PYTHONPATH=$top/tests PYTHONDONTWRITEBYTECODE=1 PYTHONUTF8=1
  umask 022
  cd "$top" && exec python3 -m "$@"
}

# Ends a benchmark whose arguments $@ name a page to write, unless the machine is idle.
need_idle() {
  [[ " $* " != *" --page"[\ =]* ]] || python3 -B "$top/lab/harness/idle.py"
}
