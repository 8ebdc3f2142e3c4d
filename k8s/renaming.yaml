# If an overlay renames the Service, with namePrefix or nameSuffix, Kustomize also renames it in the variables of the backup.
nameReference:
  - kind: Service
    fieldSpecs:
      - kind: CronJob
        path: spec/jobTemplate/spec/template/spec/initContainers/env/value
