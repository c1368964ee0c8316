# Runs a sweep on a Kubernetes cluster. Each index of the job makes one shard.
apiVersion: batch/v1
kind: Job
metadata:
  name: walsweep
spec:
  completionMode: Indexed
  completions: 40 # The number of shards, here and in the arguments below.
  parallelism: 40
  backoffLimitPerIndex: 3
  podFailurePolicy:
    rules:
      # The node is needed for something else: the shard goes on in another pod.
      - action: Ignore
        onPodConditions:
          - type: DisruptionTarget
            status: "True"
      - action: Ignore
        onExitCodes:
          operator: In
          values: [75]
      # A wrong config, a wrong result or the folder of another sweep: starting again would not help.
      - action: FailIndex
        onExitCodes:
          operator: In
          values: [2, 4, 5]
  template:
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 30
      securityContext:
        # With the container's settings below, this meets the "restricted" Pod Security Standard.
        runAsNonRoot: true
        runAsUser: 1654
        seccompProfile:
          type: RuntimeDefault
        # The group of the image's user. Kubernetes applies it to a ReadWriteMany volume only if the driver's fsGroupPolicy is File:
        #   kubectl get csidriver --output custom-columns=NAME:.metadata.name,POLICY:.spec.fsGroupPolicy
        # With any other policy, add a group with write access to supplementalGroups, or run "chown 1654:1654 FOLDER" on a machine
        # that mounts the volume.
        fsGroup: 1654
        supplementalGroups: []
      containers:
        - name: walsweep
          image: walsweep:latest
          args: ["run", "boundaries", "--out", "/results/boundaries", "--shard", "$(JOB_COMPLETION_INDEX)/40"]
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop: ["ALL"]
          resources:
            limits:
              cpu: "4"
              memory: 2Gi
          volumeMounts:
            - name: results
              mountPath: /results
      volumes:
        - name: results
          persistentVolumeClaim:
            claimName: walsweep-results # A volume that many nodes can write to (ReadWriteMany).
