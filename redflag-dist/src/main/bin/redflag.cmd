@echo off
rem Starts the redflag command.
setlocal

set "REDFLAG_JAVA=java.exe"
if defined JAVA_HOME if exist "%JAVA_HOME%\bin\java.exe" set "REDFLAG_JAVA=%JAVA_HOME%\bin\java.exe"
if not "%REDFLAG_JAVA%"=="java.exe" goto found
where java.exe >nul 2>nul
if not errorlevel 1 goto found
echo redflag: java was not found. Install JDK 17 or newer, or set JAVA_HOME. 1>&2
exit /b 69

:found
rem These variables are meant for the program. The launcher restores them for it.
setlocal EnableDelayedExpansion
set "REDFLAG_PROGRAM_JAVA_TOOL_OPTIONS=!JAVA_TOOL_OPTIONS!"
set "REDFLAG_PROGRAM_JDK_JAVA_OPTIONS=!JDK_JAVA_OPTIONS!"
set "REDFLAG_PROGRAM__JAVA_OPTIONS=!_JAVA_OPTIONS!"
rem The launcher's own JVM gets the maximum heap size.
set "REDFLAG_HEAP="
for %%o in (!JAVA_TOOL_OPTIONS! !JDK_JAVA_OPTIONS! !_JAVA_OPTIONS!) do (
  set "REDFLAG_WORD=%%~o"
  if "!REDFLAG_WORD:~0,4!"=="-Xmx" set "REDFLAG_HEAP=!REDFLAG_WORD!"
)
setlocal DisableDelayedExpansion
set "JAVA_TOOL_OPTIONS="
set "JDK_JAVA_OPTIONS="
set "_JAVA_OPTIONS="

"%REDFLAG_JAVA%" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xshare:auto %REDFLAG_HEAP% -jar "%~dp0..\lib\redflag-cli.jar" %*
exit /b %ERRORLEVEL%
