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
rem A short run saves much of its processor time with these two. Java refuses a second collector, which a file may name.
set "BACKSTOP_COMPILER=-XX:TieredStopAtLevel=1"
set "BACKSTOP_COLLECTOR=-XX:+UseSerialGC"
rem The variables are not expanded here, because they may hold quotes.
set "BACKSTOP_GIVEN=BACKSTOP_OPTS= JDK_JAVA_OPTIONS= JAVA_TOOL_OPTIONS= _JAVA_OPTIONS="
set | findstr /b /i /l "%BACKSTOP_GIVEN%" | findstr /r "XX:+Use.*GC @ XX:Flags= XX:VMOptionsFile=" >nul && set "BACKSTOP_COLLECTOR="
set | findstr /b /i /l "%BACKSTOP_GIVEN%" | findstr /l "Tiered" >nul && set "BACKSTOP_COMPILER="
if "%~1"=="qmgr" set "BACKSTOP_COMPILER="
"%BACKSTOP_JAVA%" %BACKSTOP_COMPILER% %BACKSTOP_COLLECTOR% %BACKSTOP_OPTS% -cp "%~dp0..\lib\*" io.github.backstop.command.Backstop %*
exit /b %ERRORLEVEL%

:noJava
echo backstop needs Java 17 or newer: put java on the PATH or correct JAVA_HOME 1>&2
exit /b 1
