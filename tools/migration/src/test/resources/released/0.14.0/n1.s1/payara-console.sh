#!/bin/sh
# The console. Then: asadmin create-file-user --groups backstop-operator operator
set -e
asadmin deploy backstop-no-rar.ear
