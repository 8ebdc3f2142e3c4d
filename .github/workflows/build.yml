# Runs the stages of .ci/run, each part as a job of its own: the usual ones for each change, and all of them each night and before a release.
name: Build

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
    inputs:
      stages:
        description: The names of stages or parts, or "all"
        type: string
        default: all
  workflow_call:
    inputs:
      stages:
        type: string
        required: true

permissions:
  contents: read

concurrency:
  group: build-${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  parts:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - id: list
        run: |
          read -r -a stages <<< "$STAGES"
          names=$(.ci/run --list "${stages[@]}")
          echo "names=$(jq -Rnc '[inputs]' <<< "$names")" >> "$GITHUB_OUTPUT"
        env:
          STAGES: ${{ github.event_name == 'schedule' && 'all' || inputs.stages }}

  test:
    needs: parts
    name: ${{ matrix.part }}
    runs-on: ubuntu-24.04
    # On two cores, these four take more than an hour. The longest is "long", with up to 141 minutes.
    timeout-minutes: ${{ contains(fromJSON('["long", "kubernetes", "pit", "native"]'), matrix.part) && 240 || 90 }}
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.names) }}
    env:
      PART: ${{ matrix.part }}
    steps:
      - uses: actions/checkout@v7
        with:
          # The tests of updates need the released commit.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - if: matrix.part == 'update'
        uses: actions/cache@v5
        with:
          path: ~/.cache/quarkus-raft-config/released
          key: released-${{ hashFiles('.ci/part') }}
          restore-keys: released-
      - if: matrix.part == 'native' || matrix.part == 'kubernetes'
        uses: graalvm/setup-graalvm@v1
        with: { distribution: graalvm-community, java-version: 25, set-java-home: false }
      # A part installs programs with it if those of the runner have the wrong version.
      - uses: mamba-org/setup-micromamba@v2
        with: { init-shell: none }
      - if: matrix.part != 'kubernetes'
        run: .ci/run "$PART"
      - if: matrix.part == 'kubernetes'
        run: |
          # The images of the test are made of Debian's packages.
          sudo apt-get update -qq && sudo apt-get install -y -qq debian-archive-keyring
          sudo --preserve-env=CI,JAVA_HOME,GRAALVM_HOME env "PATH=$PATH" .ci/run kubernetes
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: reports-${{ matrix.part }}
          path: |
            */target/*-reports/
            */*/target/*-reports/
            integration-tests/*/*/target/*-reports/
            integration-tests/applications/twins/live/target/**/*-reports/
            integration-tests/**/target/clusters/**/*.log
            integration-tests/applications/console/target/failures/
          retention-days: 7

  image:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - name: Build the image of the store
        run: |
          ./mvnw -B package -Dquickly -pl store -am
          docker buildx create --use
          docker buildx build --platform linux/amd64,linux/arm64 store
