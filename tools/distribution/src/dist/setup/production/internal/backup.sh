# SPDX-License-Identifier: Apache-2.0
# The private directories of a script that changes a server, and defines fail.
server_umask=$(umask)
backup=

# Makes $work in the server's directory, until the script ends.
begin_work() {
  umask 077
  work=$(mktemp -d "$1/backstop-setup.XXXXXX")
  trap finish EXIT
  trap 'exit 1' HUP INT TERM
}

# Makes $backup beside it, with those of these files that exist.
back_up() {
  backup=$(mktemp -d "${work%/*}/backstop-backup-$(date +%Y%m%d-%H%M%S).XXXXXX")
  for file; do
    [ ! -f "$file" ] || cp "$file" "$backup"
  done
  printf 'Copied %s and the stored secrets to %s\n' "${1##*/}" "$backup"
}

finish() {
  status=$?
  rm -rf "$work"
  if [ $status != 0 ] && [ -n "$backup" ]; then
    fail "the set-up is incomplete. Fix the error${before_retry:-}, and run the script again." \
      "The earlier files are in $backup."
  fi
}
