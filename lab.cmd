@echo off
rem Runs the lab's command line. ".\lab --help" says what there is.
rem
rem   JAVA_HOME       the JDK to use; if it is unusable, the PATH's
rem   LAB_MAVEN_ARGS  in a checkout: more arguments for Maven, such as --offline
rem   LAB_JAVA_ARGS   more arguments for Java, such as -Xmx8g

rem A path may hold an exclamation mark.
setlocal DisableDelayedExpansion
for %%I in ("%~dp0.") do set "ROOT=%%~fI"
rem Without Git Bash's variable, which a terminal may inherit, commands are printed for this shell.
set "MSYSTEM="
set "JVM=-XX:+UseSerialGC -XX:TieredStopAtLevel=1"

rem Java loses the characters of its arguments that the system's code page lacks, as in many users'
rem names. So NEAR leads to ROOT through the nearest folder that also holds the current directory.
set "NEAR=%ROOT%"
set "SHARED=%ROOT%"
set "DOWN="
:climb
for %%I in ("%SHARED%\..") do set "PARENT=%%~fI"
if "%PARENT%"=="%SHARED%" goto located
set "UP=."
set "AT="
:compare
set "BELOW=%AT%"
for %%I in ("%UP%") do set "AT=%%~fI"
if /i "%AT%"=="%SHARED%" goto shared
set "UP=%UP%\.."
if not "%AT%"=="%BELOW%" goto compare
for %%I in ("%SHARED%") do set "DOWN=\%%~nxI%DOWN%"
set "SHARED=%PARENT%"
goto climb
:shared
set "NEAR=%UP%%DOWN%"
:located

rem A class path can't contain its separator, and an exclamation mark ends the name of a jar in a URL.
set "FOLDERS=%ROOT%\"
if not "%FOLDERS:!\=%"=="%FOLDERS%" goto badfolder
if not "%NEAR:;=%"=="%NEAR%" goto badfolder

if not defined JAVA_HOME goto onpath
set "JAVA=%JAVA_HOME:"=%\bin\java.exe"
if not exist "%JAVA%" goto onpath
call :tryjava
if %ERRORLEVEL%==0 goto found
:onpath
set "JAVA=java"
call :tryjava
if not %ERRORLEVEL%==0 goto nojava
:found

rem The lab and its child processes use the serial collector, and Java rejects a second one.
set "VARIABLE="
for %%I in (JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS) do if defined %%I call :findcollector %%I
if not defined VARIABLE goto checked
cmd /d /c ""%JAVA%" %JVM% -version" >nul 2>&1
if not %ERRORLEVEL%==0 goto badcollector
:checked

set "OUT=%NEAR%\target\lab"
if not exist "%ROOT%\lib\jars.txt" goto checkout

rem A packaged lab brings its jars, in folders that this file names.
for /f "usebackq tokens=1" %%I in ("%ROOT%\lib\jars.txt") do set "JARS=%NEAR%\lib\%%I"
for /f "usebackq tokens=2" %%I in ("%ROOT%\lib\jars.txt") do set "TOOLKIT=%NEAR%\lib\%%I"
set "CLASSES=%JARS%\*;%TOOLKIT%\javafx.jar;%TOOLKIT%\javafx-win.jar"
rem The staff's package may be read-only, and serve many: results go to the current directory.
if exist "%ROOT%\reference-solution" set "OUT=.\target\lab"
if exist "%OUT%" goto run
rem Compiled code is cached only if this folder exists. It doesn't belong among staff's submissions.
if not exist "%ROOT%\reference-solution" mkdir "%OUT%" 2>nul
for %%I in (test view) do if "%~1"=="%%I" mkdir "%OUT%" 2>nul
goto run

rem Succeeds if JAVA is 25 or newer and can compile. The quickest checks come first.
:tryjava
setlocal
set "PROGRAM=%JAVA%"
if "%JAVA%"=="java" for %%I in (java.exe) do set "PROGRAM=%%~$PATH:I"
rem A bad option of the user's would make every JDK look unusable.
for %%I in (JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS) do set "%%I="
if not defined PROGRAM goto startjvm
for %%I in ("%PROGRAM%") do set "BIN=%%~dpI"
if not exist "%BIN%javac.exe" goto startjvm
set "VERSION=0"
if exist "%BIN%..\release" for /f "usebackq tokens=1,2 delims==" %%I in ("%BIN%..\release") do if "%%I"=="JAVA_VERSION" set VERSION=%%J
set "VERSION=%VERSION:"=%"
for /f "delims=.-" %%I in ("%VERSION%") do set "VERSION=%%I"
if %VERSION% GEQ 25 exit /b 0
rem HotSpot replies without starting a JVM, and rejects the first option before version 25.
cmd /d /c ""%JAVA%" -XX:+UseCompactObjectHeaders -Xinternalversion" >nul 2>&1
if %ERRORLEVEL%==0 exit /b 0
:startjvm
cmd /d /c ""%JAVA%" -XX:+UseCompactObjectHeaders --add-modules jdk.compiler -version" >nul 2>&1
exit /b %ERRORLEVEL%

rem Sets VARIABLE to the given name if that variable mentions a collector. Its value may hold quotes.
:findcollector
setlocal EnableDelayedExpansion
if "!%1:GC=!"=="!%1!" exit /b
endlocal
set "VARIABLE=%1"
exit /b

:badfolder
echo lab: Java can't use a folder whose name contains ";" or ends in "!"; 1>&2
echo rename it in this path: "%ROOT%" 1>&2
exit /b 2
:nojava
echo lab: no JDK, 25 or newer, found; set JAVA_HOME to one, or install one 1>&2
echo and then open a new terminal: 1>&2
echo   winget install EclipseAdoptium.Temurin.25.JDK -a x64 1>&2
exit /b 2
:badcollector
echo lab: %VARIABLE% selects a garbage collector that the lab can't use; run: 1>&2
echo   in cmd:         set "%VARIABLE%=" 1>&2
echo   in PowerShell:  $env:%VARIABLE%=$null 1>&2
exit /b 2

rem Each Java gets a cmd of its own, because "java" may be a script, which would not return here.
:checkout
set "CLASSES=%NEAR%\target\lab\lib\*"
set "BUILD=cli/src/main/java/paxoslab/cli/common/Build.java"
pushd "%ROOT%"
if not exist cli\target\classes\paxoslab\cli\common\Build.class goto build
cmd /d /c ""%JAVA%" %JVM% -cp cli/target/classes paxoslab.cli.common.Build --check"
if %ERRORLEVEL%==0 goto built
:build
cmd /d /c ""%JAVA%" %JVM% --source 25 %BUILD%"
if %ERRORLEVEL%==0 goto built
rem The build has said why it failed.
exit /b 2
:built
popd

:run
rem The window's toolkit needs a permission.
set "WINDOW="
for %%I in (view demo bench) do if "%~1"=="%%I" set "WINDOW=--enable-native-access=ALL-UNNAMED"
rem The heap's size keeps one huge allocation near the limit on a run's memory.
set "HEAP="
for %%I in (test replay vars) do if "%~1"=="%%I" set "HEAP=-Xmx1280m"
for %%I in ("%~2" "%~3" "%~4" "%~5" "%~6" "%~7" "%~8" "%~9") do if "%%~I"=="--trace-all" set "HEAP="
rem One line, because "lab update" may replace this file, of which cmd reads one line after the other.
rem Its end reads the status after Java has ended, and names it: else PowerShell would get 0.
"%JAVA%" %JVM% -Xss4m -XX:MaxJavaStackTraceDepth=0 %HEAP% -XX:+EnableDynamicAgentLoading %WINDOW% --add-opens java.base/java.util=ALL-UNNAMED --add-opens java.base/java.util.concurrent=ALL-UNNAMED %LAB_JAVA_ARGS% "-Dlab.root=%NEAR%" "-Dlab.output=%OUT%" -cp "%CLASSES%" paxoslab.cli.Main %* & call set "STATUS=%%ERRORLEVEL%%" & setlocal EnableDelayedExpansion & exit /b !STATUS!
