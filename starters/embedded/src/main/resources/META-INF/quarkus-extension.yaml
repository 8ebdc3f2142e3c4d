# The build adds dependencies and versions, such as requiresQuarkusCore in the parent POM.
name: "Raft Config - Embedded"
description: "Change configuration while your service runs. Its replicas are the store, replicated by Raft, with health checks, an HTTP API and a web console"
metadata:
  guide: "https://github.com/quarkiverse/quarkus-raft-config/blob/main/README.md"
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
  codestart:
    name: "raft-config"
    languages:
      - "java"
    artifact: "${project.groupId}:quarkus-raft-config-core:codestarts:jar:${project.version}"
  cli-plugins:
    - "raft-config: ${project.groupId}:quarkus-raft-config-cli:${project.version}"
