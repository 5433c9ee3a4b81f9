# Runs all cases of the tests that .ci/run only samples, and the students' zip under Wine.
# In a private copy, where minutes cost money, it runs only when started by hand.
name: Nightly
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  all-cases:
    if: github.event_name == 'workflow_dispatch' || github.event.repository.private == false
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
      - name: Packages for windows without a screen
        run: sudo apt-get update && sudo apt-get install -y libpangoft2-1.0-0 xvfb
      - name: All tests with all their cases
        run: mvn -B verify -Pnightly
  windows-student:
    if: github.event_name == 'workflow_dispatch' || github.event.repository.private == false
    runs-on: ubuntu-24.04
    # The script installs Debian's Wine. JDK 21 already crashes in that of Debian 12.
    container: debian:13
    timeout-minutes: 30
    steps:
      - name: Tools
        run: >-
          apt-get update && apt-get install -y --no-install-recommends ca-certificates git unzip
          curl libpangoft2-1.0-0 fontconfig fonts-dejavu-core xvfb
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - name: The students' zip with a Windows JDK, under Wine
        run: |
          git config --global --add safe.directory "$PWD"
          ./lab release target/release
          .ci/windows-student target/release/site/*.zip
