# Sets up Wine in a temporary folder, "work", for the scripts that test Windows.

work=$(mktemp -d)
clean_up() {
  WINEPREFIX=$work/wine wineserver -k 2>/dev/null || true
  for job in $(jobs -pr); do kill "$job" 2>/dev/null || true; done
  rm -rf "$work"
}
trap clean_up EXIT

# Without the preloader, a Wine process fails to start if the kernel happens to put its heap at an
# address that Windows reserves. lab.cmd would take that for a missing JDK.
if ! command -v wine >/dev/null || [ ! -e /usr/lib/wine/wine64-preloader ]; then
  { apt-get update && apt-get install -y --no-install-recommends wine wine64 wine64-preloader; } \
    >"$work/apt.txt" 2>&1 ||
    { echo "Wine can't be installed"; tail -n 20 "$work/apt.txt"; exit 1; }
fi
export LC_ALL=C.UTF-8 WINEPREFIX=$work/wine WINEDEBUG=-all WINEDLLOVERRIDES="mscoree,mshtml="
unset DISPLAY JAVA_HOME LAB_MAVEN_ARGS LAB_JAVA_ARGS
wineboot -i >"$work/wineboot.txt" 2>&1 </dev/null ||
  { echo "Wine doesn't start"; tail -n 20 "$work/wineboot.txt"; exit 1; }

windows() { printf 'Z:%s' "${1//\//\\}"; }
