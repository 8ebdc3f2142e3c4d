# The build adds dependencies and versions, such as requiresQuarkusCore in the parent POM.
name: "Raft Config"
description: "Make the replicas of your service a configuration store, replicated by Raft. Choose this to embed the store: it adds an HTTP API and a web console to Raft Config - Core"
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
  unlisted: false
  codestart:
    name: "raft-config"
    languages:
      - "java"
    artifact: "${project.groupId}:quarkus-raft-config-core:codestarts:jar:${project.version}"
