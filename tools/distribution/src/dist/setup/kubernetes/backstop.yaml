# SPDX-License-Identifier: Apache-2.0
# Two replicas of the order example on Open Liberty. docs/reference/kubernetes.md says what to fill in.
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders
data:
  HTTP_HOST: "*"
  MQ_ADDRESSES: mq.example.com(1414)
  MQ_QUEUE_MANAGER: QM1
  MQ_CHANNEL: ORDERS.SVRCONN
  MQ_USER: orders
  MQ_CIPHER: TLS_AES_128_GCM_SHA256
  MQ_PEER_NAME: CN=QM1
  MQ_KEY_STORE: /etc/orders/keys/orders.p12
  MQ_TRUST_STORE: /etc/orders/keys/trust.p12
  DB_HOST: db.example.com
  DB_PORT: "5432"
  DB_NAME: orders
  DB_USER: orders
  JOURNAL_DB_NAME: backstop
  JOURNAL_DB_USER: backstop
  # The console's settings. An empty one counts as unset.
  BACKSTOP_HEALTH_DOWN: ADAPTER_STOPPED,MISSING,REFUSED # a pod without its application halts a rollout
  BACKSTOP_JOURNAL_DATASOURCE: jdbc/journal
  BACKSTOP_LOGIN_ROLESFILE: /etc/orders/files/roles.txt
  BACKSTOP_PRIVACY_FILE: /etc/orders/files/privacy.txt
  BACKSTOP_LOGIN_TRUSTEDPROXIES: "" # the network of the Ingress controller; logins by password need it
  BACKSTOP_LOGIN_OIDC_ISSUER: ""
  BACKSTOP_LOGIN_OIDC_CLIENTID: ""
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-files
data:
  roles.txt: |
    viewer group order-desk: OrderPort
  privacy.txt: |
    mask card-numbers
---
apiVersion: v1
kind: Secret # fill it in outside version control
metadata:
  name: orders
stringData:
  MQ_PASSWORD: ''
  MQ_STORE_PASSWORD: ''
  DB_PASSWORD: ''
  JOURNAL_DB_PASSWORD: ''
  OPERATOR_PASSWORD: ''
  BACKSTOP_METRICS_TOKEN: "" # for Prometheus; at least 16 characters
---
apiVersion: apps/v1
kind: StatefulSet # a replica must come back with its name and its transaction log
metadata:
  name: orders
spec:
  serviceName: orders-replicas
  replicas: 2
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: orders}
  template:
    metadata:
      labels: {app: orders}
    spec:
      # The sleep below, Liberty's quiesce (30 s), drainTimeout (30 s), and time to write the journal.
      terminationGracePeriodSeconds: 90
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 1001
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app: orders}
      containers:
        - name: server
          image: registry.example.com/orders:1.0 # built from the Containerfile
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          resources:
            requests: {cpu: 500m, memory: 1Gi}
            limits: {memory: 1Gi}
          ports:
            - {name: http, containerPort: 9080}
          envFrom:
            - configMapRef: {name: orders}
            - secretRef: {name: orders}
          env:
            - name: BACKSTOP_JOURNAL_SERVERNAME
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
          startupProbe:
            httpGet: {path: /backstop/health/started, port: http}
            periodSeconds: 5
            failureThreshold: 60
          readinessProbe:
            httpGet: {path: /backstop/health/ready, port: http}
            timeoutSeconds: 5
          livenessProbe:
            httpGet: {path: /backstop/health/live, port: http}
            timeoutSeconds: 5
            failureThreshold: 6
          lifecycle:
            preStop: # lets the Service stop sending requests
              exec: {command: [sleep, "5"]}
          volumeMounts:
            - {name: state, subPath: tranlog, mountPath: /opt/ol/wlp/output/defaultServer/tranlog}
            - {name: state, subPath: backstop, mountPath: /opt/ol/wlp/output/defaultServer/backstop}
            - {name: files, mountPath: /etc/orders/files, readOnly: true}
            - {name: keys, mountPath: /etc/orders/keys, readOnly: true}
      volumes:
        - name: files
          configMap: {name: orders-files}
        - name: keys
          secret: {secretName: orders-keys}
  volumeClaimTemplates:
    - metadata:
        name: state
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 2Gi}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: orders
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: orders}
---
apiVersion: v1
kind: Service # gives each replica its name; scrape the metrics through it
metadata:
  name: orders-replicas
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: orders}
  ports:
    - {name: http, port: 9080}
---
apiVersion: v1
kind: Service
metadata:
  name: orders
spec:
  # While the journal's database is down, only one replica knows a new login. An Ingress needs its own affinity.
  sessionAffinity: ClientIP
  selector: {app: orders}
  ports:
    - {name: http, port: 80, targetPort: http}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: orders
spec:
  tls:
    - hosts: [orders.example.com]
      secretName: orders-https
  rules:
    - host: orders.example.com
      http:
        paths:
          - path: /backstop
            pathType: Prefix
            backend:
              service: {name: orders, port: {name: http}}
