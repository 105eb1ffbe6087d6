# SPDX-License-Identifier: Apache-2.0
# Gives a Payara a random node id, unless it has one; see docs/reference/domains.md.
#   sh setup/production/payara-node-id.sh                  the running domain's server, with asadmin on the path
#   sh setup/production/payara-node-id.sh shop-config      the instances that have this configuration
#   sh setup/production/payara-node-id.sh FILE.asadmin     the one Payara Micro that has this pre-boot file
set -eu
target=${1:-server-config}
property=transaction-service.property.xa-servername
id=$(od -An -N8 -tx1 /dev/urandom)
id=$(printf %s "$id" | tr -d ' ')

case $target in
  *.asadmin)
    [ -f "$target" ] || { echo "payara-node-id.sh: $target is missing" >&2; exit 1; }
    grep -q "^set .*$property=" "$target" ||
      printf '\n%s\n%s\n' '# The node id. Keep it, and give it to no other server.' \
        "set configs.config.server-config.$property=$id" >> "$target" ;;
  *)
    # A get of the property alone would fail in the same way for a missing id and for a domain that does not answer.
    values=$(asadmin get "configs.config.$target.transaction-service.*") ||
      { echo "payara-node-id.sh: asadmin cannot read $target, so nothing was changed" >&2; exit 1; }
    case $values in
      *"$property="*) ;;
      *) asadmin set "configs.config.$target.$property=$id" ;;
    esac ;;
esac
