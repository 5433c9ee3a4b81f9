# Runs the linters, and the README's commands where people have them: each system, each long-lived JDK.
# Its jobs for macOS and Windows have never run.
name: Systems
on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
permissions:
  contents: read
jobs:
  lint:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: "17"
          cache: maven
      - name: Error Prone, NullAway and the format
        run: mvn -B verify -Pnightly -DskipTests
  readme:
    strategy:
      fail-fast: false
      matrix:
        system: [ubuntu-latest, macos-latest, windows-latest]
        java: ["17", "21", "25"]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven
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
      - name: All tests
        run: mvn -B verify
