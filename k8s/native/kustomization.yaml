# For an image with a native executable, from the Dockerfile in this directory.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - patch: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: shop
      spec:
        template:
          spec:
            containers:
              - name: shop
                env:
                  - {name: JAVA_MAX_MEM_RATIO, $patch: delete}
                  - {name: JAVA_TOOL_OPTIONS, $patch: delete}
                # It starts in less than a second. A start may still wait 12 minutes for the other members.
                startupProbe:
                  periodSeconds: 1
                  failureThreshold: 720
                # The limit stays: the heap gets half of it, and has to hold all properties and their history.
                resources:
                  requests:
                    memory: 128Mi
