# Shared by the scripts in this folder, which set "out" to the folder for logs.

say() { printf '\n== %(%T)T %s\n' -1 "$*"; }

# timed TITLE COMMAND...
# Runs a command under a heading, and then prints its time, which also goes to times.txt.
timed() {
  local title=$1 TIMEFORMAT='%0R %0U %0S' status=0 clock user system
  local measured=$out/time-$BASHPID.txt
  shift
  say "$title"
  # Without the subshell, the CPU time would include background jobs that end meanwhile.
  (time "$@" 2>&3) 3>&2 2>"$measured" || status=$?
  read -r clock user system <"$measured"
  rm "$measured"
  printf '%5d s %5d CPU-s  %s\n' "$clock" $((user + system)) "$title" | tee -a "$out/times.txt"
  return "$status"
}

# Runs a step with its output in a file; shows its end if the status is not the expected one.
step() {
  local expected=$1 file=$2 status=0
  shift 2
  "$@" >"$out/$file" 2>&1 </dev/null || status=$?
  if [ "$status" -ne "$expected" ]; then
    printf 'failed with status %s (expected %s): %s\n' "$status" "$expected" "$*"
    tail -n 40 "$out/$file"
    return 1
  fi
}

# first_block LANGUAGE PAGE
first_block() {
  awk -v fence='```' -v language="$1" 'inside && $0 == fence { exit } inside; $0 == fence language { inside = 1 }' "$2"
}
