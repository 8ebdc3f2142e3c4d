# Publishes the tag that release-prepare.yml has pushed: see docs/contributing/releasing.md.
name: Release

on:
  push:
    tags: ['[0-9]*.[0-9]*']

permissions:
  contents: read

jobs:
  version:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Check that pom.xml has the version of the tag
        run: grep -m1 '<version>' pom.xml | grep -F "<version>$GITHUB_REF_NAME</version>"
      - name: Reject a version that the chart can't have, and a version of Quarkus that lacks security fixes
        run: |
          .ci/check-version "$GITHUB_REF_NAME"
          .ci/check-quarkus

  build:
    needs: version
    uses: ./.github/workflows/build.yml
    with:
      stages: all

  # Quarkiverse signs the files, and uploads them to Maven Central.
  publish:
    needs: build
    permissions:
      attestations: write
      id-token: write
      contents: read
    uses: quarkiverse/.github/.github/workflows/perform-release.yml@main
    secrets: inherit
    with:
      version: ${{ github.ref_name }}
      java_version: 25

  command:
    needs: publish
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      # No cache: a release must not contain files from other runs.
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: graalvm/setup-graalvm@v1
        with: { distribution: graalvm-community, java-version: 25, set-java-home: false }
      - run: .ci/release "$GITHUB_REF_NAME" target/release -Dgpg.skip -Dnative
      - name: Attach the command and the chart to the release on GitHub
        run: gh release upload "$GITHUB_REF_NAME" target/release/cli/* target/release/chart/*
        env:
          GH_TOKEN: ${{ github.token }}

  image:
    needs: command
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - run: ./mvnw -B package -Dquickly -pl store -am
      - name: Build and push the image of the store
        run: |
          docker login ghcr.io -u "$GITHUB_ACTOR" --password-stdin <<< "$TOKEN"
          docker buildx create --use
          docker buildx build --platform linux/amd64,linux/arm64 --push -t "ghcr.io/${GITHUB_REPOSITORY,,}-store:$GITHUB_REF_NAME" \
            --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" store
        env:
          TOKEN: ${{ github.token }}
      # After the image, so that no chart refers to an image that is missing.
      - name: Push the chart
        run: |
          gh release download "$GITHUB_REF_NAME" --pattern '*.tgz' --dir target/chart
          helm push target/chart/*.tgz "oci://ghcr.io/${GITHUB_REPOSITORY_OWNER,,}/charts"
        env:
          GH_TOKEN: ${{ github.token }}
      # Last, because the chart works without it. Only for amd64, because the compiler makes no executable for another processor.
      - name: Build and push the image with the executable
        run: |
          ./mvnw -B package -Dquickly -pl store -am -Dquarkus.native.enabled=true -Dquarkus.native.container-build=true
          docker buildx build --push -f store/Dockerfile.native -t "ghcr.io/${GITHUB_REPOSITORY,,}-store:$GITHUB_REF_NAME-native" \
            --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" store
