# SPDX-License-Identifier: Apache-2.0
# What payara.sh and install.sh do to a running Payara Server. They define fail, and make the private directory $work.
iconv -f UTF-8 -t UTF-16BE < /dev/null > /dev/null 2>&1 || fail "it needs the program iconv, with UTF-16"
before_retry=', start the domain if it is stopped'

has() {
  printf '%s\n' "$1" | grep -qE -- "$2"
}

# Sets applications, installation, domain and config.
find_domain() {
  applications=$(asadmin --terse list-applications) || fail "put asadmin on the path, and start the domain"
  report=$(asadmin generate-jvm-report)
  installation=$(printf '%s\n' "$report" | sed -n 's/^com\.sun\.aas\.installRoot = //p')
  domain=$(printf '%s\n' "$report" | sed -n 's/^com\.sun\.aas\.instanceRoot = //p')
  config=$domain/config
  [ -O "$config/domain.xml" ] || fail "run it on the domain's host, as the user who owns the domain"
}

# Takes start or stop.
domain_command() {
  asadmin "$1-domain" --domaindir "$(dirname "$domain")" "$(basename "$domain")"
}

# Runs asadmin with a password that no process list shows: with_password KEY PASSWORD ARGUMENT...
with_password() {
  {
    [ -z "${AS_ADMIN_PASSWORDFILE:-}" ] || cat "$AS_ADMIN_PASSWORDFILE"
    # asadmin reads Java properties, in which Unicode escapes protect every character.
    printf '\n\n%s=' "$1"
    printf %s "$2" | iconv -f UTF-8 -t UTF-16BE | od -An -v -tx1 | tr -d ' \n' | sed 's/..../\\u&/g'
  } > "$work/password"
  shift 2
  asadmin --passwordfile "$work/password" "$@"
}

alias_of() {
  echo "backstop_$1" | tr A-Z a-z
}

# Stores each variable that is not empty. The first argument is the command that prints a variable's value.
store_aliases() {
  reader=$1
  shift
  aliases=$(asadmin --terse list-password-aliases)
  for name; do
    secret=$($reader "$name")
    action=create
    ! has "$aliases" "^$(alias_of "$name") *\$" || action=update
    [ -z "$secret" ] || with_password AS_ADMIN_ALIASPASSWORD "$secret" $action-password-alias "$(alias_of "$name")"
  done
  [ ! -f "$config/domain-passwords" ] || chmod go-rwx "$config/domain-passwords"
}
