# A shell at the disk of a node that does not run: for `usher restore`, `rebuild` and `verify`
# (docs/operating/deployment.md). In production, name your image here.
apiVersion: v1
kind: Pod
metadata:
  name: usher-repair
spec:
  terminationGracePeriodSeconds: 1
  automountServiceAccountToken: false
  securityContext:
    runAsNonRoot: true
    runAsUser: 10001
    runAsGroup: 10001
    fsGroup: 10001
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile: {type: RuntimeDefault}
  containers:
    - name: usher
      image: usher
      imagePullPolicy: IfNotPresent
      command: [sleep, infinity]
      workingDir: /var/lib/usher
      securityContext:
        allowPrivilegeEscalation: false
        capabilities: {drop: [ALL]}
      volumeMounts:
        - {name: data, mountPath: /var/lib/usher}
  volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-usher-0}
