# Grades at each push, in the student's own repository.
#
# Copy it to .github/workflows/grade.yml of the repository from which students start, which holds what
# "./lab bundle" packs. Put the same lab into a repository that students can read and not change, and
# write its name below: nobody should grade with a lab of their own. If that repository is private,
# make a token that can read it, and save it as the organisation's secret LAB_TOKEN. A student can
# change this file too, so what counts is "./lab grade" at your desk.
#
# Without a secret seed on purpose: a workflow in a student's repository can print what it is given.
name: Points
on:
  - push
  - workflow_dispatch
permissions:
  contents: read
jobs:
  grade:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - name: What was handed in
        uses: actions/checkout@v7
        with:
          path: handed-in
      - name: The course's lab
        uses: actions/checkout@v7
        with:
          repository: YOUR-ORGANISATION/paxos-lab
          path: lab
          token: ${{ secrets.LAB_TOKEN || github.token }}
      - name: Java
        uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: "25"
      # The machine is disposable, and runs only its owner's code, so it needs no sandbox.
      - name: Grade
        working-directory: lab
        run: sh lab grade ../handed-in --out ../results --format autolab,html --no-sandbox
      # A course with several labs has a file for each lab that the student has begun.
      - name: Show the points
        if: ${{ !cancelled() }}
        run: find results -path '*/autolab/handed-in.txt' -exec tail -v -n +1 {} +
      # One page for a single lab, or a folder with the total and a page for each lab.
      - name: Keep the feedback
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: report
          path: results/html/students/handed-in*
