# What .ci/run and .ci/full share: the choice of stages, their timing, and the report at the end.
# shellcheck shell=bash

LOGS=target/ci
SLOWEST_CLASSES=20

# choose KNOWN SHARDED [NAME...]: notes which of the known stages are wanted, or all if none is named.
# The stage SHARDED may have a suffix such as :2/3, which is then the value of SHARD.
# shellcheck disable=SC2034 # The scripts that call this function read SHARD.
choose() {
  local known=$1 sharded=$2 name
  shift 2
  WANTED=
  SHARD=
  [ $# -gt 0 ] || WANTED=$known
  for name in "$@"; do
    if [[ $name == "$sharded":* ]]; then
      is_shard "${name#*:}" \
        || refuse "'$name' is no shard; give one from $sharded:1/N to $sharded:N/N"
      SHARD=:${name#*:}
      name=$sharded
    fi
    [[ $name != *" "* && " $known " == *" $name "* ]] \
      || refuse "there is no stage '$name'; give none, or some of: $known"
    ! wanted "$name" || refuse "the stage '$name' is named twice"
    WANTED+=" $name"
  done
}

wanted() {
  [[ " $WANTED " == *" $1 "* ]]
}

# is_shard TEXT: whether the text is I/N, with I from 1 to N.
is_shard() {
  [[ $1 =~ ^([1-9][0-9]{0,2})/([1-9][0-9]{0,2})$ ]] && ((BASH_REMATCH[1] <= BASH_REMATCH[2]))
}

refuse() {
  echo "$(basename "$0"): $1" >&2
  exit 2
}

# begin: forgets the reports of earlier runs, and makes sure that a report ends this one.
begin() {
  rm -rf "$LOGS"
  find . -type d -path '*/target/*' \( -name '*-reports' -o -name failed-tests \) -prune \
    -exec rm -rf {} +
  mkdir -p "$LOGS"
  : >"$LOGS/stages"
  trap report EXIT
}

# stage NAME COMMAND...: runs it, and notes its time and its result. The output goes to a log, of
# which the end is printed if the stage fails. A failed stage does not keep the later ones from
# running, but it fails the whole run.
stage() {
  local name=$1 began=$SECONDS result=ok
  local log=$LOGS/${name// /-}.log
  echo "== $name"
  CAIRN_STAGE=$name "${@:2}" >"$log" 2>&1 </dev/null || result=FAILED
  if [ $result = FAILED ]; then
    echo "== $name has failed; the end of $log:"
    tail -n 120 "$log" | cut -c 1-400
  fi
  grep -E '^[a-z]+: SKIPPED' "$log" || true
  printf '%6d s  %6d s  %-7s %s\n' "$began" $((SECONDS - began)) $result "$name" >>"$LOGS/stages"
}

# all_passed: whether no stage has failed so far.
all_passed() {
  ! grep -q ' FAILED ' "$LOGS/stages"
}

test_reports() {
  find . -path '*/target/*-reports/*' -name '*.txt' ! -name '*-output.txt' -exec "$@" {} +
}

report() {
  local code=$?
  stage "skips" .ci/skips
  ! all_passed || cat "$LOGS/skips.log"
  echo
  test_reports sed -nE 's/^Tests run:.*Time elapsed: ([0-9.]+) s.* -- in (.*)/\1 \2/p' \
    | sort -rn | awk '{ printf "%6d s  %s\n", $1, $2 }' >"$LOGS/classes"
  echo "The $SLOWEST_CLASSES slowest test classes:"
  head -n $SLOWEST_CLASSES "$LOGS/classes"
  echo
  echo "   began      took  result  stage"
  sort -n "$LOGS/stages"
  printf 'In all: %d min %d s\n' $((SECONDS / 60)) $((SECONDS % 60))
  all_passed || code=1
  if [ "$code" -ne 0 ]; then
    test_reports grep -hE -A 8 '<<< (FAILURE|ERROR)!$' | cut -c 1-300 | head -n 200 || true
    test_reports grep -lE '<<< (FAILURE|ERROR)!$' | sed 's/\.txt$/-output.txt/' \
      | xargs -r ls 2>/dev/null | sed 's/^/Output of a failed test: /' || true
    find . -path '*/target/failed-tests/*' -type d -prune -printf 'Logs of a failed test: %p\n'
  fi
  exit "$code"
}
