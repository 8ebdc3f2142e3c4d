name: raft-config-codestart
ref: raft-config
type: code
tags: extension-codestart
metadata:
  title: Raft Config
  description: Change a property while the application runs, and see the leader and the commit index in its health
  related-guide-section: https://github.com/quarkiverse/quarkus-raft-config/blob/main/README.md
language:
  base:
    test-dependencies:
      - io.rest-assured:rest-assured
