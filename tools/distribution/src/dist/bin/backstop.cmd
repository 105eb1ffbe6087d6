@echo off
rem SPDX-License-Identifier: Apache-2.0
rem Delayed expansion would remove exclamation marks from paths and arguments.
setlocal EnableExtensions DisableDelayedExpansion
rem No blocks in parentheses here: a path such as "Program Files (x86)" would end them.
if defined JAVA_HOME goto javaHome
for %%j in (java.exe) do set "BACKSTOP_JAVA=%%~$PATH:j"
goto run

:javaHome
rem JAVA_HOME is often set with quotes.
set "BACKSTOP_JAVA=%JAVA_HOME:"=%\bin\java.exe"

:run
if not defined BACKSTOP_JAVA goto noJava
if not exist "%BACKSTOP_JAVA%" goto noJava
"%BACKSTOP_JAVA%" %BACKSTOP_OPTS% -cp "%~dp0..\lib\*" io.github.backstop.command.Backstop %*
exit /b %ERRORLEVEL%

:noJava
echo backstop needs Java 17 or newer: put java on the PATH or correct JAVA_HOME 1>&2
exit /b 1
