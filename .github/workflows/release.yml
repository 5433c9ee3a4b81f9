# Attaches both zips to a tag such as v0.1.0, and publishes the site. It has never run on GitHub.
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
    if: github.ref_type == 'tag' && (github.event_name == 'workflow_dispatch' || github.event.repository.private == false)
    runs-on: ubuntu-latest
    timeout-minutes: 30
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: "17"
          cache: maven
      - name: Build the release
        run: ./lab release target/release
      # The staff's package lies outside this folder.
      - uses: actions/upload-pages-artifact@v5
        with:
          path: target/release/site
      # Only people who can read the repository, and so its solutions, can download these.
      # An immutable release accepts no files later, so a new release is created with them.
      - name: Attach the zips to the tag
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          zips=(target/release/site/*.zip target/release/*.zip)
          if gh release view "$GITHUB_REF_NAME" >/dev/null 2>&1; then
            gh release upload "$GITHUB_REF_NAME" "${zips[@]}" --clobber
          else
            gh release create "$GITHUB_REF_NAME" "${zips[@]}" --verify-tag --notes-file CHANGELOG.md
          fi
  publish:
    needs: build
    runs-on: ubuntu-latest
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
