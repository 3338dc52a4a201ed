# shellcheck shell=bash disable=SC2154 # ci/lib.sh sets top
# The modules of the build: their names, compiled classes and test reports. Read by ci/lib.sh.

# For short runs: the JVM's second compiler costs as much processor time as compiling our sources.
# shellcheck disable=SC2034 # ci/check and ci/test-one use it
readonly short_jvm="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"

# Prints the folders of all modules. A module comes after those that it depends on.
modules() {
  sed -n 's,.*<module>\(.*\)</module>.*,\1,p' "$top/pom.xml"
}

# Prints the folders of the modules that module $1 depends on directly.
dependencies_of() {
  sed -n 's,.*<artifactId>systole-\(.*\)</artifactId>.*,impl/\1,p' "$top/$1/pom.xml" | tr - / | grep -vx "$1"
}

# Makes Maven compile the modules $@ completely the next time.
forget_classes() {
  local module
  for module; do
    rm -rf "$top/$module/target/"{classes,test-classes,maven-status}
  done
}

# Prints when the newest class of module $1 was compiled, in seconds.
compiled_at() {
  [ -d "$top/$1/target/classes" ] || return 0
  find "$top/$1/target/classes" -name '*.class' -printf '%T@\n' | sort -n | tail -n 1
}

# Maven compiles a module again if its sources have changed or if it has just compiled a dependency. It does not notice a
# dependency that an earlier start has compiled. Those modules are found here.
forget_stale_classes() {
  local module dependency
  declare -A compiled
  while read -r module; do
    compiled[$module]=$(compiled_at "$module")
    [ -n "${compiled[$module]}" ] || continue
    while read -r dependency; do
      if awk -v a="${compiled[$dependency]:-0}" -v b="${compiled[$module]}" 'BEGIN { exit !(a > b) }'; then
        forget_classes "$module"
        break
      fi
    done < <(dependencies_of "$module")
  done < <(modules)
}

# Deletes the test reports of all modules, so that those of an earlier run are not counted.
forget_reports() {
  find "$top/impl" "$top/refinement-tests" -type d -name surefire-reports -prune -exec rm -rf {} +
}

# Prints the sum of the attribute $1 (tests, failures, errors or skipped) of all test reports.
count_tests() {
  find "$top/impl" "$top/refinement-tests" -path '*/surefire-reports/TEST-*.xml' \
    -exec grep -m 1 -hE '<testsuite ' {} + |
    sed -nE "s/.* $1=\"([0-9]+)\".*/\1/p" | awk '{ sum += $1 } END { print sum + 0 }'
}

# Prints how many tests passed, failed and were skipped.
test_figures() {
  local run failed skipped
  run=$(count_tests tests)
  failed=$(($(count_tests failures) + $(count_tests errors)))
  skipped=$(count_tests skipped)
  printf '%d passed, %d failed, %d skipped\n' "$((run - failed - skipped))" "$failed" "$skipped"
}

# Runs Maven with the arguments $2... and appends its output to the log $1. Shows modules, test classes and errors.
# It has to be called where `set -e` does not end the script: `logged_maven ... || status=$?`.
logged_maven() {
  local log=$1
  shift
  maven "$@" 2>&1 | tee -a "$log" |
    grep --line-buffered -E '^\[INFO\] Building [A-Z]|Tests run:|^\[(ERROR|WARNING)\] .|^\[INFO\] BUILD|FAIL'
  return "${PIPESTATUS[0]}"
}
