# Merging a pull request that changes this file releases current-version: see docs/contributing/releasing.md.
release:
  current-version: "0.1.0"
  next-version: "0.2.0-SNAPSHOT"
