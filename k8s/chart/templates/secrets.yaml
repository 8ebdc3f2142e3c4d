{{- /*
No template generates a key: Argo CD renders charts without "lookup", so each sync would replace it, and the stored secrets would
be lost. This Job creates the same Secrets as the script k8s/store/secrets. Its Secrets belong to no release, so they outlive it.
*/ -}}
{{- $name := include "raft-config.storeName" . -}}
{{- if .Values.secrets.create -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "raft-config.metadata" (list . "-secrets" "-secrets") | nindent 2 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-weight: "0"
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  {{- include "raft-config.metadata" (list . "-secrets" "-secrets") | nindent 2 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-weight: "0"
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
rules:
  - apiGroups: [""]
    resources: [secrets]
    verbs: [create]
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [{{ $name }}-peers, {{ $name }}-secrets-key, {{ $name }}-backup]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  {{- include "raft-config.metadata" (list . "-secrets" "-secrets") | nindent 2 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-weight: "1"
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $name }}-secrets
subjects:
  - kind: ServiceAccount
    name: {{ $name }}-secrets
    namespace: {{ .Release.Namespace | quote }}
---
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "raft-config.metadata" (list . "-secrets" "-secrets") | nindent 2 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-weight: "2"
    helm.sh/hook-output-log-policy: hook-failed
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  # For those who apply the output of "helm template". There, nothing else deletes the Job.
  ttlSecondsAfterFinished: 600
  backoffLimit: 2
  template:
    metadata:
      {{- /* A sidecar would keep the Job from ending. */}}
      {{- include "raft-config.jobPodMetadata" (list . (dict "sidecar.istio.io/inject" "false")) | nindent 6 }}
    spec:
      {{- include "raft-config.jobPod" . | nindent 6 }}
      serviceAccountName: {{ $name }}-secrets
      containers:
        - name: secrets
          {{- include "raft-config.jobContainer" . | nindent 10 }}
          command:
            - sh
            - -ec
            - |
              cd /var/run/secrets/kubernetes.io/serviceaccount
              secrets="https://kubernetes.default.svc/api/v1/namespaces/$(cat namespace)/secrets"
              status() { curl -sS --max-time 30 --noproxy '*' --cacert ca.crt --oauth2-bearer "$(cat token)" -o /dev/null -w '%{http_code}' "$@"; }
              fail() { echo "Kubernetes has returned status $2 for the Secret $1." >&2; exit 1; }

              random_secret() { # NAME KEY [MORE_JSON]
                value=$(od -An -v -N32 -tx1 /dev/urandom | tr -d ' \n')
                [ ${#value} = 64 ]
                code=$(printf '{"metadata": {"name": "%s"}, "stringData": {"%s": "%s"%s}}' "$1" "$2" "$value" "${3:-}" |
                  status -H 'Content-Type: application/json' --data-binary @- "$secrets")
                case $code in
                  201) echo "Created $1." ;;
                  409) echo "Kept $1." ;;
                  *) fail "$1" "$code" ;;
                esac
              }

              exists() {
                code=$(status "$secrets/$1")
                case $code in
                  200) ;;
                  404) return 1 ;;
                  *) fail "$1" "$code" ;;
                esac
              }

              # Only a new store gets a key. The peer secret marks an existing store, so it is created later.
              if ! exists {{ $name }}-peers; then
                # This one is created last.
                if exists {{ $name }}-backup; then
                  echo "The Secret {{ $name }}-backup exists, but {{ $name }}-peers is missing. Put your copy back." >&2
                  echo "If it is lost, create it with a random value in its entry 'secret'. All tokens then become invalid." >&2
                  exit 1
                fi
                random_secret {{ $name }}-secrets-key key
              elif ! exists {{ $name }}-secrets-key; then
                echo "The Secret {{ $name }}-peers exists, but {{ $name }}-secrets-key is missing. If the store had that key, put it back." >&2
                echo "Otherwise create it, or set secrets.create=false to run without a key. The store then rejects new secrets." >&2
                exit 1
              fi
              random_secret {{ $name }}-peers secret
              random_secret {{ $name }}-env ADMIN_PASSWORD ', "APPLICATION_SIZE": "1M"'
              random_secret {{ $name }}-backup password ', "user": "backup"'
{{- end }}
