#!/usr/bin/env bash
# Runs a command on overlay file systems, so that it changes nothing, and lists what it has tried to
# change. The kernel keeps that list, so it also has the changes of native code and other processes.
# Usage: overlay.sh DIRECTORY... -- COMMAND...
# Each line of the list is "CHANGED PATH STATE". The state is a checksum, "directory" or "deleted".
set -euo pipefail

if [ "$1" != --inside ]; then
  as_root=()
  [ "$EUID" -eq 0 ] || as_root=(--map-root-user)
  exec unshare "${as_root[@]}" --mount bash "$0" --inside "$@"
fi
shift

layers=/mnt
mount -t tmpfs layers "$layers"
roots=()
while [ "$1" != -- ]; do
  layer=$layers/${#roots[@]}
  mkdir -p "$layer"/{lower,upper,work}
  mount --bind "$1" "$layer/lower"
  mount -t overlay overlay -o "lowerdir=$layer/lower,upperdir=$layer/upper,workdir=$layer/work,userxattr" "$1"
  roots+=("$1")
  shift
done
shift

cd "$(pwd -P)"
status=0
"$@" || status=$?

for index in "${!roots[@]}"; do
  layer=$layers/$index
  find "$layer/upper" -mindepth 1 -printf '%y %P\0' | while IFS= read -r -d '' entry; do
    file=${entry#* }
    case ${entry%% *} in
    c) state=deleted ;;
    d) [ ! -d "$layer/lower/$file" ] && state=directory || continue ;;
    f) cmp -s "$layer"/{lower,upper}/"$file" && continue || state=$(cksum <"$layer/upper/$file" | tr ' ' -) ;;
    *) state=special ;;
    esac
    printf 'CHANGED %s %s\n' "${roots[$index]}/$file" "$state"
  done
done
exit "$status"
