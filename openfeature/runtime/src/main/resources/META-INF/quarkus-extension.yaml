# The build adds dependencies and versions, such as requiresQuarkusCore in the parent POM.
name: "Raft Config - OpenFeature"
description: "Feature flags in the replicated configuration, evaluated in your process. Choose this to read flags through OpenFeature: it includes Raft Config - Core"
metadata:
  guide: "https://github.com/quarkiverse/quarkus-raft-config/blob/main/docs/how-to/flags.md"
  icon-url: "https://raw.githubusercontent.com/quarkiverse/quarkus-raft-config/main/docs/icon.svg"
  keywords:
    - "config"
    - "feature-flags"
    - "raft"
    - "openfeature"
    - "flagd"
  categories:
    - "cloud"
  status: "preview"
  unlisted: false
