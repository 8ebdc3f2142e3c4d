# The build adds dependencies and versions, such as requiresQuarkusCore in the parent POM.
name: "Raft Config - Core"
description: "Configuration on which the replicas of your application agree, without an HTTP API"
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
  cli-plugins:
    - "raft-config: ${project.groupId}:quarkus-raft-config-cli:${project.version}"
