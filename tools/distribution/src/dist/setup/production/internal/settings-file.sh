# SPDX-License-Identifier: Apache-2.0
# Validates and reads the file $settings, for a script that defines fail. No error quotes it, because it holds passwords.
[ -z "$(find -L "$settings" -perm -040 -o -perm -004)" ] || chmod go-rwx "$settings" 2> /dev/null ||
  echo "Warning: not only its owner can read $settings, which holds passwords." >&2
if LC_ALL=C grep -qE "$(printf '\r|^\357\273\277|^\377\376|^\376\377')" "$settings"; then
  fail "$settings has Windows line ends or a byte order mark; save it as plain UTF-8 with LF"
fi
# The shell changes pa$$word or CORP\name without an error, and Top>Secret even writes a file. So this comes first.
changed=$(LC_ALL=C awk -v single="'" '
  function changes(c, after) {
    if (c == "\\") return quote == "" ? after != single && after != "" : after ~ /[$`"\\]/
    if (c == "$" && after ~ /[$#?!@*0-9-]/) return 1
    if ((c == "$" && after ~ /[A-Za-z_{(]/) || c == "`") return secret && value != ""
    if (quote != "") return 0
    if (c == "\"" || c == single) return secret && plain
    return c ~ /[<>&|]/ || (c == ";" && after != " ") || (c == "~" && secret && value == "")
  }
  {
    line = $0
    while (sub(/^[ \t;]*(export[ \t]+)?/, "", line) >= 0 && match(line, /^[A-Za-z_][A-Za-z0-9_]*=/)) {
      name = substr(line, 1, RLENGTH - 1); secret = name ~ /(PASSWORD|SECRET|TOKEN)$/
      quote = value = ""; plain = 0
      for (i = RLENGTH + 1; (c = substr(line, i, 1)) != ""; i++) {
        after = substr(line, i + 1, 1)
        if (quote != single && changes(c, after)) { print name " in line " NR; exit }
        if (quote != single && (c after == "$(" || c == "`")) next
        if (quote == "" && c ~ /[ \t;]/) break
        if (c == quote) quote = ""
        else if (quote == "" && (c == "\"" || c == single)) quote = c
        else if (quote == "" && c == "\\") i++
        else { value = value c; plain = quote == "" }
      }
      line = substr(line, i)
    }
  }' "$settings")
[ -z "$changed" ] || fail "the shell would change the value of $changed of $settings; put the value in single quotes"
if ! errors=$(sh -eu "$settings" 2>&1 > /dev/null < /dev/null) || [ -n "$errors" ]; then
  number=$(printf '%s\n' "$errors" | sed -n '1s/^[^:]*:[ a-z]*\([0-9][0-9]*\):.*/\1/p')
  invisible=$(LC_ALL=C awk -v codes='00A0 00AD 200B 202F 2060 3000 FEFF' \
    -v bytes="$(printf '\302\240,\302\255,\342\200\213,\342\200\257,\342\201\240,\343\200\200,\357\273\277')" '
    BEGIN { count = split(codes, code, " "); split(bytes, byte, ",") }
    NR == '"${number:-0}"' { for (i = 1; i <= count; i++) if (at = index($0, byte[i])) {
      print "line " NR ", byte " at ": U+" code[i]; exit } }' "$settings")
  [ -z "$invisible" ] || fail "$settings has an invisible character in $invisible; remove it, or type a plain space"
  fail "$settings has an error${number:+ in or before line $number}; put each value in single quotes"
fi

exported() {
  awk 'BEGIN { for (name in ENVIRON) if (name ~ /^[A-Za-z][A-Za-z0-9_]*$/) print name }' | sort
}

# The calling shell may have loaded the file already, so take every export back to see which ones it makes.
setting_names() (
  set +e
  for name in $(exported | grep -vxE 'SHELLOPTS|BASHOPTS|E?UID'); do
    eval "value=\${$name-}; unset $name; $name=\$value"
  done
  set -- "$(exported)"
  set -a
  . "$settings" > /dev/null 2>&1
  exported | grep -vxF -e PWD -e "${1:-PWD}"
)

# A subshell reads the file, whose variables may have the names of the script's own.
setting() (
  . "$settings" > /dev/null
  eval "printf %s \"\$$1\""
)

# Fails unless a server would read the variable as it stands.
check_setting() {
  # The dot keeps a final line break from being dropped.
  text=$(setting "$1" && echo .)
  [ "$(printf %s "$text" | tr -d '\r\n')" = "$text" ] || fail "$1 has a line break"
  # A pattern, because small images lack iconv.
  utf8=$(printf '([\001-\177]|([\302-\337]|[\340-\357][\200-\277]|[\360-\364][\200-\277]{2})[\200-\277])*')
  printf '%s\n' "$text" | LC_ALL=C grep -qxE "$utf8" || fail "$1 is not UTF-8; save $settings as UTF-8"
  case $text in
    *'${'*) fail "$1 contains \${, which the server would take for a variable" ;;
  esac
}

export_line() {
  printf "export %s='%s'\n" "$1" "$(setting "$1" | LC_ALL=C sed "s/'/'\\\\''/g")"
}
