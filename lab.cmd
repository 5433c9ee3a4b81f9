@echo off
rem Runs the lab's command line. ".\lab --help" says what there is.
rem
rem   JAVA_HOME       the JDK to use; if it has none, the java that is found first
rem   LAB_MAVEN_ARGS  in a checkout: more arguments for Maven, such as --offline
rem   LAB_JAVA_ARGS   more arguments for Java, such as -Xmx8g

rem A path may hold an exclamation mark.
setlocal DisableDelayedExpansion
for %%I in ("%~dp0.") do set "ROOT=%%~fI"
rem Without Git Bash's variable, which a terminal may inherit, commands are printed for this shell.
set "MSYSTEM="
set "JAVA=java"
rem JAVA_HOME may be that of a runtime, which can't compile a peer.
if defined JAVA_HOME if exist "%JAVA_HOME%\bin\javac.exe" set "JAVA=%JAVA_HOME%\bin\java.exe"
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
set "OUT=%NEAR%\target\lab"
if not exist "%ROOT%\lib\jars.txt" goto checkout

rem A packaged lab brings its jars, in folders that this file names.
for /f "usebackq tokens=1" %%I in ("%ROOT%\lib\jars.txt") do set "JARS=%NEAR%\lib\%%I"
for /f "usebackq tokens=2" %%I in ("%ROOT%\lib\jars.txt") do set "TOOLKIT=%NEAR%\lib\%%I"
set "CLASSES=%JARS%\*;%TOOLKIT%\javafx.jar;%TOOLKIT%\javafx-win.jar"
rem The staff's package may be read-only, and serve many: results go to the current directory.
if exist "%ROOT%\reference-solution" set "OUT=.\target\lab"
if exist "%OUT%" goto run
rem The first start. No Java before 14 has the second module, and only a JDK has the first.
cmd /d /c ""%JAVA%" --add-modules jdk.compiler,jdk.nio.mapmode -version" >nul 2>&1
if not %ERRORLEVEL%==0 goto nojava
rem Compiled code is cached only if this folder exists. It doesn't belong among staff's submissions.
if not exist "%ROOT%\reference-solution" mkdir "%OUT%" 2>nul
for %%I in (test view) do if "%~1"=="%%I" mkdir "%OUT%" 2>nul
goto run
:nojava
set "REMEDY=install one, or set JAVA_HOME"
if defined JAVA_HOME set "REMEDY=JAVA_HOME names none: unset it, or set it to a JDK"
echo lab: no JDK, 17 or newer, found; %REMEDY% 1>&2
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
cmd /d /c ""%JAVA%" %JVM% --source 17 %BUILD%"
if %ERRORLEVEL%==0 goto built
rem The build itself ends with 2, and has said why.
if not %ERRORLEVEL%==2 goto nojava
exit /b 2
:built
popd

:run
rem From JDK 24 on the window's toolkit needs a permission.
set "WINDOW="
for %%I in (view demo bench) do if "%~1"=="%%I" set "WINDOW=-XX:+IgnoreUnrecognizedVMOptions --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED"
rem One line, because "lab update" may replace this file, of which cmd reads one line after the other.
rem Its end reads the status after Java has ended, and names it: else PowerShell would get 0.
"%JAVA%" %JVM% %WINDOW% --add-opens java.base/java.util=ALL-UNNAMED --add-opens java.base/java.util.concurrent=ALL-UNNAMED %LAB_JAVA_ARGS% "-Dlab.root=%NEAR%" "-Dlab.output=%OUT%" -cp "%CLASSES%" paxoslab.cli.Main %* & call set "STATUS=%%ERRORLEVEL%%" & setlocal EnableDelayedExpansion & exit /b !STATUS!
