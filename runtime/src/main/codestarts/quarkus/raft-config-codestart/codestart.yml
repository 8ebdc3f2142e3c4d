name: raft-config-codestart
ref: raft-config
type: code
tags: extension-codestart
metadata:
  title: Raft Config
  description: Change a property while the application runs, and see the leader and the commit index in its health
  related-guide-section: https://github.com/quarkiverse/quarkus-raft-config/blob/main/docs/tutorials/add-to-your-service.md
language:
  base:
    dependencies:
      - io.quarkus:quarkus-rest
      - io.quarkus:quarkus-smallrye-health
    test-dependencies:
      - io.rest-assured:rest-assured
