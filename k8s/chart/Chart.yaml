apiVersion: v2
name: raft-config
description: A replicated configuration store for Quarkus services
type: application
# A release replaces both versions with its own.
version: 0.2.0-SNAPSHOT
appVersion: 0.2.0-SNAPSHOT
kubeVersion: ">=1.29.0-0"
home: https://github.com/quarkiverse/quarkus-raft-config
keywords: [quarkus, configuration, raft]
annotations:
  artifacthub.io/license: Apache-2.0
