@echo off
rem SPDX-License-Identifier: Apache-2.0
setlocal
set "BACKSTOP_JAVA=java"
if defined JAVA_HOME set "BACKSTOP_JAVA=%JAVA_HOME%\bin\java"
"%BACKSTOP_JAVA%" %BACKSTOP_OPTS% -cp "%~dp0..\lib\*" io.github.backstop.command.Backstop %*
exit /b %ERRORLEVEL%
