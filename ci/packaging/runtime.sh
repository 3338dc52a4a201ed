# shellcheck shell=bash disable=SC2154 # ci/package sets the variables
# The Java runtime and the relay of a package, and what the package's native code needs of the system.

own_architecture() {
  case $(uname -m) in
  x86_64) echo amd64 ;;
  aarch64) echo arm64 ;;
  *) uname -m ;;
  esac
}

# Prints the modules of Java that our classes need, directly or through a library. The answer is kept for the same jars.
java_modules() {
  # The JDK loads these as services, so no class names them.
  local by_name=jdk.charsets,jdk.management,jdk.zipfs kept found
  kept=$top/target/java-modules-$(cat "$JAVA_HOME/release" "$image"/lib/{,late/}*.jar | sha256sum | cut -c1-16)
  if [ ! -s "$kept" ]; then
    # The launchers read the jars as version 21.
    found=$("$JAVA_HOME/bin/jdeps" -J-XX:TieredStopAtLevel=1 --multi-release 21 --ignore-missing-deps --print-module-deps \
      --class-path "$image/lib/*:$image/lib/late/*" "$image"/lib/systole-*.jar) || die "jdeps failed: $found"
    tail -n 1 <<<"$found" >"$kept"
  fi
  echo "$(cat "$kept"),$by_name"
}

# Makes the runtime $1 from the JDK of this build.
link_runtime() {
  local modules file
  modules=$(java_modules)
  "$JAVA_HOME/bin/jlink" -J-XX:TieredStopAtLevel=1 --add-modules "$modules" --no-header-files --no-man-pages --compress zip-6 \
    --output "$1"
  # Debian's modules have 600 MB of debugging symbols, and its installed libraries have none.
  while read -r file; do
    cp "$JAVA_HOME/$file" "$1/$file"
  done < <(find "$1" -name '*.so' -printf '%P\n')
  grep -E '^(IMPLEMENTOR|JAVA_RUNTIME_VERSION)=' "$JAVA_HOME/release" >>"$1/release"
}

# Makes the runtime $1 from Debian 13's JRE for the other architecture. It has all modules.
copy_foreign_runtime() {
  local kept=${XDG_CACHE_HOME:-$HOME/.cache}/systole/java/$architecture tree=$work/jre link
  "$top/ci/packaging/foreign-apt" "$architecture" "$kept" download "openjdk-$jdk_version-jre-headless" ||
    die "Debian 13's Java for $architecture could not be downloaded; use --distribution-java, or build on such a machine"
  dpkg-deb -x "$(printf '%s\n' "$kept"/debs/openjdk-*-jre-headless_*.deb | sort -V | tail -n 1)" "$tree"
  while read -r link; do
    ln -sfn "$tree$(readlink "$link")" "$link"
  done < <(find "$tree" -type l -lname '/*')
  find "$tree" -xtype l -delete
  cp -rL "$tree/usr/lib/jvm/java-$jdk_version-openjdk-$architecture" "$1"
  cp "$tree/usr/share/doc/openjdk-$jdk_version-jre-headless/copyright" "$1/legal/"
  cp -L "$JAVA_HOME/lib/security/cacerts" "$1/lib/security/" # Debian makes this file at the installation
  rm -rf "$1"/{docs,man} "$1"/lib/server/*.jsa
}

make_runtime() {
  if [ "$architecture" = "$(own_architecture)" ]; then link_runtime "$1"; else copy_foreign_runtime "$1"; fi
  # Nothing here draws, prints, plays sound, reads smart cards or is debugged. That code would need more system libraries.
  rm -f "$1"/lib/lib{awt_xawt,fontmanager,freetype,javajpeg,jawt,jsound,lcms,mlib_image,splashscreen}.so \
    "$1"/lib/lib{dt_socket,j2pcsc,jdwp,saproc,sctp}.so "$1/lib/jexec"
  find "$1/bin" -type f ! -name java ! -name keytool ! -name jfr -delete
  chmod -R u+w "$1"
}

# Compiles the relay $1 for the package's architecture.
make_relay() {
  local compiler=${CC:-cc} packages=(gcc libc6-dev)
  if [ "$architecture" != "$(own_architecture)" ]; then
    compiler=$processor-linux-gnu-gcc packages=("gcc-${processor/_/-}-linux-gnu" "libc6-dev-$architecture-cross")
  fi
  command -v "$compiler" >/dev/null || install_package "${packages[@]}" || true # compile reports a missing compiler
  rm -f "$1"
  CC=$compiler "$top/impl/dist/src/native/compile" "$1"
}

# Prints each text that matches $2 in the native code below $1, once.
named_by_native_code() {
  find "$1" -type f \( -name '*.so' -o -path '*/runtime/bin/*' -o -name jspawnhelper -o -name systole-relay \) \
    -exec env LC_ALL=C grep -ahoE "$2" {} + | sort -uV
}

# Prints the oldest glibc that has all symbols of the native code below $1.
needed_glibc() {
  named_by_native_code "$1" 'GLIBC_2\.[0-9]+' | sed -n '$s/GLIBC_//p'
}

# Prints the other libraries that it is linked to. Temurin needs none, and Debian's Java all three.
needed_libraries() {
  named_by_native_code "$1" 'lib(z|gcc_s|stdc\+\+)\.so\.[0-9]+' || true
}
