apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: usher
spec:
  # Those that found the cluster, as in the list below. Later more, which join it, or fewer, when they
  # have left (docs/operating/deployment.md); 0 stops the shop.
  replicas: 3
  serviceName: usher-nodes
  # The first start needs all nodes at once, and each later one a majority: none waits for another.
  podManagementPolicy: Parallel
  # Updates go one by one all the same, and a node that is back first catches up. But they don't
  # wait for a pod that was away before they began: docs/operating/deployment.md.
  minReadySeconds: 10
  # A disk that is lost is a node that can't come back (docs/operating/deployment.md): nothing here removes one.
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
  selector:
    matchLabels: {app.kubernetes.io/name: usher}
  template:
    metadata:
      labels: {app.kubernetes.io/name: usher}
    spec:
      # preStop, server.shutdown_time (10s), and a little more.
      terminationGracePeriodSeconds: 30
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      affinity:
        # Two nodes on one machine would end with it, and the shop with them.
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app.kubernetes.io/name: usher}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/name: usher}
      containers:
        - name: usher
          image: usher
          imagePullPolicy: IfNotPresent
          # The place in the list is the pod's number, and who is behind its end joins. `args` of an
          # overlay follow.
          command:
            - /bin/sh
            - -c
            - |
              first_nodes=usher-0.usher-nodes:4100,usher-1.usher-nodes:4100,usher-2.usher-nodes:4100
              number=${POD_NAME##*-}
              if [ "$number" -lt 3 ]; then
                set -- --set cluster.first_nodes=$first_nodes --set cluster.node=$((number + 1)) "$@"
              else
                set -- --set cluster.join=$first_nodes \
                  --set cluster.advertise=$POD_NAME.usher-nodes:4100 "$@"
              fi
              exec usher serve --data /var/lib/usher/data --listen 0.0.0.0:3000 \
                --set cluster.listen=0.0.0.0:4100 "$@"
            - usher
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
          # JWT_KEY, the same for all nodes; STRIPE_KEY and USHER_OPERATOR_TOKEN where they are needed.
          envFrom:
            - secretRef: {name: usher}
          ports:
            - {name: http, containerPort: 3000}
            - {name: nodes, containerPort: 4100}
          # A node reads its journal before it listens: after a crash that takes seconds, with a slow
          # disk a minute.
          startupProbe:
            httpGet: {path: /healthz, port: http}
            periodSeconds: 2
            failureThreshold: 300
          # Never depends on the other nodes: without them a restart helps nobody.
          livenessProbe:
            httpGet: {path: /healthz, port: http}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # The cluster is founded, a majority is connected, and the shards have leaders.
          readinessProbe:
            httpGet: {path: /readyz, port: http}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          lifecycle:
            # Balancers go on sending for a moment after they were told. Then it gets SIGTERM.
            preStop:
              exec: {command: [sleep, "5"]}
          resources:
            # Caches and buffers follow the memory's limit, and stay within half of it. No limit of the
            # processor: who is held up misses heartbeats, and loses the lead.
            requests: {cpu: "1", memory: 2Gi}
            limits: {memory: 2Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/usher}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 20Gi}
