asadmin deploy backstop-no-rar.ear
