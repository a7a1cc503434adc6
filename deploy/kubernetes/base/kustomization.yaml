# Three nodes that are one shop. Not for itself: ../kind is for a laptop, ../production for strangers
# (docs/operating/deployment.md).
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - nodes.yaml
  - services.yaml
  - disruption.yaml
  - network.yaml
