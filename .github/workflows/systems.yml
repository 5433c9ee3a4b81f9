# Runs .ci/run, .ci/sandbox, and the README's commands on each system.
# On Linux, those commands also run on the newest JDK.
# Its jobs for macOS and Windows have never run.
# In a private copy, where minutes cost money, it runs only when started by hand.
name: Systems
on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
permissions:
  contents: read
jobs:
  ci:
    if: github.event_name == 'workflow_dispatch' || github.event.repository.private == false
    runs-on: ubuntu-24.04
    # The script runs as root, and installs Debian's Wine and Chromium.
    container:
      image: debian:12
      # Chromium needs more shared memory than the default, and ended processes must be reaped.
      options: --shm-size=1g --init
    timeout-minutes: 60
    steps:
      - name: Tools
        run: >-
          apt-get update && apt-get install -y --no-install-recommends ca-certificates curl git
          procps unzip
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
      - name: The linters and the tests of every feature
        run: |
          git config --global --add safe.directory '*'
          .ci/run
  # The container of the job "ci" forbids the namespaces that bubblewrap needs.
  sandbox:
    if: github.event_name == 'workflow_dispatch' || github.event.repository.private == false
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
      - name: Sandbox
        run: sudo apt-get update && sudo apt-get install -y bubblewrap
      - name: Let the sandbox start
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - name: The sandbox's tests, of which none may be skipped
        run: .ci/sandbox
  readme:
    if: github.event_name == 'workflow_dispatch' || github.event.repository.private == false
    strategy:
      fail-fast: false
      matrix:
        system: [ubuntu-24.04, macos-latest, windows-latest]
        java: ["25"]
        include:
          - system: ubuntu-24.04
            java: latest
    runs-on: ${{ matrix.system }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
        with:
          java: ${{ matrix.java }}
      - name: Packages for windows without a screen
        if: runner.os == 'Linux'
        run: sudo apt-get update && sudo apt-get install -y libpangoft2-1.0-0 xvfb
      - name: The demo
        if: runner.os != 'Windows'
        run: ./lab demo --no-window
      - name: The demo on Windows
        if: runner.os == 'Windows'
        shell: cmd
        run: .\lab demo --no-window
      - name: The exit status in PowerShell
        if: runner.os == 'Windows'
        shell: pwsh
        run: .\lab test --only A01; exit [int]($LASTEXITCODE -ne 1)
      - name: The launcher in Git Bash
        if: runner.os == 'Windows'
        shell: bash
        run: ./lab test --only A01 --solution reference
      # The folder has a space in its name and is outside the checkout, like a student's.
      - name: Unpack the students' zip
        shell: bash
        run: |
          ./lab bundle "$RUNNER_TEMP/course.zip"
          cd "$RUNNER_TEMP"
          unzip -q course.zip -d unpacked
          mv unpacked/* "my lab"
      - name: The stub fails in the students' tree
        if: runner.os != 'Windows'
        working-directory: ${{ runner.temp }}/my lab
        run: ./lab test --only A01 && exit 1 || test $? -eq 1
      - name: The stub fails in the students' tree on Windows
        if: runner.os == 'Windows'
        working-directory: ${{ runner.temp }}/my lab
        shell: pwsh
        run: .\lab test --only A01; exit [int]($LASTEXITCODE -ne 1)
      - name: Put a solution into the students' tree
        shell: bash
        run: cp tests/src/test/peers/callbacks/PaxosPeer.java "$RUNNER_TEMP/my lab/lab-skeleton/src/main/java/paxoslab/student"
      # Without a shell named, this is PowerShell on Windows, where ./lab starts lab.cmd.
      - name: The solution passes with the launcher
        working-directory: ${{ runner.temp }}/my lab
        run: ./lab test
      - name: The solution passes with Maven
        working-directory: ${{ runner.temp }}/my lab
        run: mvn -B test -Dtest=A01
      - name: All tests
        run: mvn -B verify
