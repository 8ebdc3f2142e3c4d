# The build adds dependencies and versions, such as requiresQuarkusCore in the parent POM.
name: "Raft Config - Core"
description: "The Raft node and the ConfigSource, without defaults. Most services take Raft Config - Client or Raft Config - Embedded, which include it"
metadata:
  guide: "https://github.com/quarkiverse/quarkus-raft-config/blob/main/docs/tutorials/add-to-your-service.md"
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
