# Grades a course on four machines, and puts the results together.
#
# Copy it to .github/workflows/grade.yml of a repository that staff alone can read, with the lab at
# the top, the submissions in submissions/, and names and submission times in roster.csv, without
# which a late penalty holds the grades. LAB_SECRET_SEED is one of its secrets. The lab's .gitignore
# ignores both, so commit them with "git add --force submissions roster.csv". The lab's own action
# "toolchain" installs the JDK and Maven.
#
# Each run starts with empty results: it grades everything again, and knows no earlier version,
# extension or adjustment.
#
# Results travel as archives: GitHub leaves hidden files out, which hold the roster and rubric,
# and refuses names with : or ?, which a submission can have.
#
# Students' code runs in bubblewrap, so that it can't read the secret. The runner is pinned, because
# the step "Let the sandbox start" lifts a restriction on user namespaces that is Ubuntu 24.04's.
name: Grade the course
on:
  - workflow_dispatch
permissions:
  contents: read
jobs:
  shard:
    runs-on: ubuntu-24.04
    timeout-minutes: 350
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
      - name: Sandbox
        run: sudo apt-get update && sudo apt-get install -y bubblewrap
      - name: Let the sandbox start
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - name: Grade every fourth submission
        env:
          LAB_SECRET_SEED: ${{ secrets.LAB_SECRET_SEED }}
        run: sh lab grade --in submissions --out "part${{ matrix.shard }}" --shard "${{ matrix.shard }}/4" --jobs 2
      - name: Pack what was graded
        if: ${{ !cancelled() }}
        run: tar -czf "part${{ matrix.shard }}.tar.gz" "part${{ matrix.shard }}"
      - name: Keep what was graded
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: part${{ matrix.shard }}
          path: part${{ matrix.shard }}.tar.gz
  merge:
    needs: shard
    if: ${{ !cancelled() }}
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchain
      - uses: actions/download-artifact@v8
        with:
          pattern: part*
          merge-multiple: true
      - name: Unpack all parts
        run: for part in part*.tar.gz; do tar -xzf "$part"; done
      - name: Put all parts together
        run: sh lab grade --merge part1 part2 part3 part4 --out results --roster roster.csv
      - name: Pack the results
        if: ${{ !cancelled() }}
        run: tar -czf results.tar.gz results
      - name: Keep the results
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: results
          path: results.tar.gz
