# Checks a pull request that changes .github/project.yml. After its merge, Quarkiverse sets the version and pushes the tag.
name: Prepare a release

on:
  pull_request:
    types: [opened, reopened, synchronize, closed]
    paths: ['.github/project.yml']

permissions:
  contents: read

jobs:
  versions:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: .ci/check-version "$(yq .release.current-version .github/project.yml)"
      - run: .ci/check-quarkus

  check:
    if: github.event.action != 'closed'
    uses: quarkiverse/.github/.github/workflows/pre-release.yml@main

  # Before the tag exists, so that a failure leaves nothing to clean up.
  build:
    if: github.event.action != 'closed'
    uses: ./.github/workflows/build.yml
    with:
      stages: all

  prepare:
    needs: versions
    if: github.event.pull_request.merged
    uses: quarkiverse/.github/.github/workflows/prepare-release.yml@main
    secrets: inherit
    with:
      java_version: 25
