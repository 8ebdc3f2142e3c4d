# A maintainer uploads the bundle to Maven Central: see "Release" in CONTRIBUTING.md.
name: Release

on:
  push:
    tags: ['v[0-9]*']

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
        run: grep -m1 '<version>' pom.xml | grep -F "<version>${GITHUB_REF_NAME#v}</version>"
      - name: Reject a snapshot, and the version of Quarkus that SECURITY.md warns of
        run: |
          [[ $GITHUB_REF_NAME != *SNAPSHOT ]]
          if grep -F '<quarkus.version>3.33.2<' pom.xml; then exit 1; fi

  build:
    needs: version
    uses: ./.github/workflows/build.yml

  bundle:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    environment: release
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      # No cache: a release must not contain files from other runs.
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
      - name: Import the signing key
        run: gpg --batch --import <<< "$GPG_PRIVATE_KEY"
        env:
          GPG_PRIVATE_KEY: ${{ secrets.GPG_PRIVATE_KEY }}
      - run: .ci/release "${GITHUB_REF_NAME#v}" target/release
        env:
          MAVEN_GPG_PASSPHRASE: ${{ secrets.GPG_PASSPHRASE }}
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: target/release
          if-no-files-found: error

  image:
    needs: bundle
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    environment: release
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
          java-version: 17
      - run: ./mvnw -B package -Dquickly -pl store -am
      - name: Build and push the image of the store
        run: |
          image="ghcr.io/${GITHUB_REPOSITORY,,}-store:${GITHUB_REF_NAME#v}"
          docker build -t "$image" --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" store
          docker login ghcr.io -u "$GITHUB_ACTOR" --password-stdin <<< "$TOKEN"
          docker push "$image"
        env:
          TOKEN: ${{ github.token }}
