# The build adds dependencies and versions, such as requiresQuarkusCore in the parent POM.
name: "Raft Config"
description: "Raft Config - Core with an HTTP API and a web console, without defaults. Most services take Raft Config - Embedded, which includes it"
metadata:
  guide: "https://github.com/quarkiverse/quarkus-raft-config/blob/main/docs/how-to/embed.md"
  icon-url: "https://raw.githubusercontent.com/quarkiverse/quarkus-raft-config/main/docs/icon.svg"
  keywords:
    - "config"
    - "configuration"
    - "raft"
    - "consensus"
    - "replicated"
  categories:
    - "core"
    - "cloud"
  status: "preview"
  config:
    - "quarkus.raft-config."
  unlisted: true
