# Runs all cases of the tests that .ci/run only samples.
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
    runs-on: ubuntu-latest
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: "17"
          cache: maven
      - name: Packages for windows without a screen
        run: sudo apt-get update && sudo apt-get install -y libpangoft2-1.0-0 xvfb
      - name: All tests with all their cases
        run: mvn -B verify -Pnightly
