# Attaches the students' zip to a tag such as v0.1.0, and publishes the site. It has never run on GitHub.
# In the repository's settings, choose "GitHub Actions" as the source of Pages, and allow the tags
# v* in the environment github-pages.
# In a private copy it runs only when started by hand on a tag, because the site is usually public.
name: Release
on:
  push:
    tags: ["v*"]
  workflow_dispatch:
permissions:
  contents: read
concurrency: release
jobs:
  build:
    if: github.event_name == 'workflow_dispatch' || github.event.repository.private == false
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
    steps:
      - name: Require a tag
        if: github.ref_type != 'tag'
        run: |
          echo "::error::$GITHUB_REF_NAME is a branch; choose a tag under 'Use workflow from'"
          exit 1
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/toolchain
      - name: Build the release
        run: sh lab release target/release
      - uses: actions/upload-pages-artifact@v5
        with:
          path: target/release/site
      # An immutable release accepts no files later, so a new release is created with it.
      - name: Attach the zip to the tag
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          zip=$(echo target/release/site/*.zip)
          unzip -p "$zip" "$(basename "$zip" .zip)/CHANGELOG.md" >target/notes.md
          if gh release view "$GITHUB_REF_NAME" >/dev/null 2>&1; then
            gh release upload "$GITHUB_REF_NAME" "$zip" --clobber
          else
            gh release create "$GITHUB_REF_NAME" "$zip" --verify-tag --notes-file target/notes.md
          fi
  publish:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
