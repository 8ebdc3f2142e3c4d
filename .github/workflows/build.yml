name: Build

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: build-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          # The last one builds. The tests for Quarkus 4 need the other.
          java-version: |
            25
            17
          cache: maven
      - run: .ci/run
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-reports
          path: |
            **/target/*-reports/
            integration-tests/cluster/target/clusters/**/*.log
          retention-days: 7

  package:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
      - name: Check that two releases have the same bytes
        run: |
          .ci/release 0.0.0 target/first -Dgpg.skip
          .ci/release 0.0.0 target/second -Dgpg.skip
          diff -r target/first/repository target/second/repository
      - name: Build the image of the store
        run: |
          ./mvnw -B package -Dquickly -pl store -am
          docker buildx create --use
          docker buildx build --platform linux/amd64,linux/arm64 store
