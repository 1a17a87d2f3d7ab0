# Alerts for Prometheus: https://prometheus.io/docs/prometheus/latest/configuration/alerting_rules/
groups:
  - name: steward
    rules:
      - alert: ClusterWithoutQuorum
        expr: steward_quorate == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: '{{ $labels.job }}: no quorum'
          description: Guests keep running, but nothing can be started or changed.
      - alert: ClusterUnreachable
        expr: steward_connected == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: '{{ $labels.job }}: Steward cannot read the cluster'
      - alert: NodeOffline
        expr: pve_up{id=~"node/.+"} == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: '{{ $labels.id }} is offline'
      - alert: StorageAlmostFull
        expr: pve_disk_usage_bytes{id=~"storage/.+"} / pve_disk_size_bytes > 0.9
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.id }} is {{ $value | humanizePercentage }} full'
      - alert: StewardGuestDown
        expr: steward_guest_works == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.id }} or its web page is down'
      # Those two have alerts of their own above.
      - alert: StewardProblem
        expr: steward_problem{severity="critical", rule!~"node-offline|quorum-lost"} == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: '{{ $labels.subject }}: {{ $labels.rule }}'
