# Alert rules for Prometheus. Each says what a person should do; docs/operations.md has more. Names
# and help texts of the metrics: GET /metrics.
groups:
  - name: usher
    rules:
      - alert: UsherDown
        expr: up{job="usher"} == 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          action: "Look at the end of its log. A full disk ends it, and a start that is refused says why: operations.md has both."
      - alert: UsherDiskFills
        expr: usher_disk_free_bytes / usher_disk_bytes < 0.1
        for: 10m
        labels: {severity: page}
        annotations:
          summary: "The disk of {{ $labels.instance }} has {{ $value | humanizePercentage }} left"
          action: "Make space before it is full, as the node ends then: old backups lie in DATA.backups."
      - alert: UsherDataUnreadable
        expr: usher_disk_reads_failed_total > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} can't read a part of its data"
          action: "Its log names the file: operations.md, When data can't be read."
      - alert: UsherCertificateEnds
        expr: usher_certificate_ends_seconds > 0 and usher_certificate_ends_seconds - time() < 7 * 86400
        labels: {severity: page}
        annotations:
          summary: "The certificate of {{ $labels.instance }} ends within a week, or has ended"
          action: "Put the new one in its place, and send SIGHUP."
      # Of a cluster one node's backup is enough. Who makes none has other means.
      - alert: UsherBackupOld
        expr: max by (job) (usher_backup_taken_seconds) > 0 and time() - max by (job) (usher_backup_taken_seconds) > 2 * 86400
        labels: {severity: ticket}
        annotations:
          summary: "The newest backup is older than two days"
          action: "Look at what runs `usher backup`, and at the log of the node that it asks."
      - alert: UsherRestarts
        expr: changes(process_start_time_seconds{job="usher"}[15m]) > 2
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} was started {{ $value }} times in 15 minutes"
          action: "Look for status 3 (the disk) or a signal in the service manager's log."
      - alert: UsherAsksFail
        expr: sum by (instance, reason) (rate(usher_asks_failed_total[5m])) > 1
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $value | humanize }} asks a second fail on {{ $labels.instance }}: {{ $labels.reason }}"
          action: "overloaded: look for the queue that is full. timed_out, unknown: the disk is slow. unavailable: /readyz says why."
      - alert: UsherServerErrors
        expr: sum by (instance) (rate(usher_http_requests_total{status=~"5.."}[5m])) / sum by (instance) (rate(usher_http_requests_total[5m])) > 0.02
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the answers of {{ $labels.instance }} are 5xx"
          action: "500 is a bug, with its request's id in the log; 503 is a limit or the disk."
      - alert: UsherRemindersOverdue
        expr: usher_reminders_overdue > 0
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $value }} deadlines of {{ $labels.instance }} passed without what had to follow"
          action: "usher_gateway_queue above 0: the payment gateway does not answer. Else look at commits and queues."
      - alert: UsherCommitsSlow
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(usher_commit_seconds_bucket[5m]))) > 0.25
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "One commit in a hundred takes {{ $value | humanizeDuration }} on {{ $labels.instance }}"
          action: "The disk is slow or shared: every command waits for it."
      - alert: UsherMostPaymentsDeclined
        expr: sum by (instance) (increase(usher_payments_declined_total[30m])) > 10 and sum by (instance) (increase(usher_payments_declined_total[30m])) > 3 * sum by (instance) (increase(usher_orders_paid_total[30m]))
        labels: {severity: ticket}
        annotations:
          summary: "Most payments on {{ $labels.instance }} are declined"
          action: "Somebody tries stolen cards, or the gateway's account has a problem: look at its dashboard."
      - alert: UsherSubscriptionWaits
        # The last: nobody has looked at anything for an hour, as when a webhook pauses in a small shop.
        expr: >-
          usher_subscription_oldest_seconds > 600 or usher_subscription_behind > 10000
          or (usher_subscription_behind offset 1h > 0 and min_over_time(usher_subscription_behind[1h]) > 0
          and resets(usher_subscription_behind[1h]) == 0 and delta(usher_subscription_behind[1h]) > 0)
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "Nobody deals with the events of the subscription {{ $labels.subscription }} of {{ $labels.service }}"
          action: "Does that service run? Its events are kept for it. If it is gone for good, delete the subscription."
      - alert: UsherDeadLetters
        expr: usher_subscription_letters > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} events of the subscription {{ $labels.subscription }} of {{ $labels.service }} were handed out in vain"
          action: "Mend the service, then send them again: the control room has a button, docs/events.md the requests."
      - alert: UsherPaymentUnsettled
        expr: usher_oldest_unsettled_payment_seconds > 3600
        labels: {severity: page}
        annotations:
          summary: "A payment on {{ $labels.instance }} has had no outcome for {{ $value | humanizeDuration }}"
          action: "`usher payments` lists it. Look it up in the gateway's dashboard and say what you see: `usher settle` (docs/operations.md)."
      - alert: UsherGatewayMisconfigured
        expr: increase(usher_gateway_misconfigured_total[10m]) > 0
        labels: {severity: page}
        annotations:
          summary: "The gateway refuses {{ $labels.instance }}, not its cards: no payment can be taken"
          action: "The log says why (NO PAYMENT CAN BE TAKEN): the secret key, the account, or its currency."
      - alert: UsherExceptions
        expr: increase(usher_jobs_failed_total[15m]) + increase(usher_jobs_given_up_total[15m]) + increase(usher_failures_total[15m]) > 0
        labels: {severity: ticket}
        annotations:
          summary: "Something threw or hung on {{ $labels.instance }}"
          action: "The log names the worker or the actor. What failed is answered as failed; please report it."
      - alert: UsherFilesRunOut
        expr: process_open_fds{job="usher"} / process_max_fds{job="usher"} > 0.8
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has opened {{ $value | humanizePercentage }} of the files it may"
          action: "Raise LimitNOFILE of the service, or lower limits.connections_max."
      - alert: UsherLimitsRefuse
        expr: rate(usher_connections_refused_total[5m]) + rate(usher_requests_refused_total[5m]) > 1
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} refuses {{ $value | humanize }} connections and requests a second"
          action: "One client: it is slowed down, as it should be. Many: find the limit in config/usher.toml that is met."
      # In a cluster (docs/cluster.md).
      - alert: UsherLinkDown
        expr: usher_link_up == 0
        for: 2m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has no session with node {{ $labels.node }}"
          action: "Start that node, or look at the way to it: the log says why."
      # One or two nodes never have one to spare.
      - alert: UsherQuorumAtRisk
        expr: usher_vital_nodes > 0 and on (job, instance) count by (job, instance) (usher_link_up) >= 2
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "One more node lost, and the cluster of {{ $labels.instance }} sells nothing"
          action: "`usher cluster status` shows who is missing, or has no votes yet. Restart no other."
      - alert: UsherNodesDiffer
        expr: increase(usher_records_unlike_total[1d]) > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} has found records that two nodes hold differently, that can't be read any more, or that its lists do not follow from"
          action: "Its log names the shard and the nodes: cluster.md, When nodes differ."
      - alert: UsherNoLeader
        expr: usher_shards_without_leader > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $value }} shards have no leader, as {{ $labels.instance }} sees it: their tickets can't be sold"
          action: "Too few nodes are there or connected: /readyz of each says who is missing. If all are there, look at their disks."
      - alert: UsherVotesMissing
        expr: usher_shards_without_own_vote > 0
        for: 30m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} has had no vote in {{ $value }} shards for half an hour"
          action: "If it replaces a node, no other may be lost yet. `usher cluster status` shows whether it gets on; its log says why not."
      - alert: UsherNodeLags
        expr: usher_replicated_entries_behind > 50000 and usher_shards_without_own_vote == 0
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} is {{ $value | humanize }} entries of the log behind"
          action: "Its disk, its processors or the way to it are too slow. Its lists wait, and so would all writes if another node were lost."
      - alert: UsherZoneIsVital
        expr: usher_vital_zones > 0
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "The cluster of {{ $labels.instance }} would have no majority without one of its zones"
          action: "`usher cluster status` names it. It takes nodes in three zones: cluster.md, Zones."
      - alert: UsherLeadsMove
        expr: increase(usher_shards_deposed_total[15m]) > 3 * usher_shards
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has lost {{ $value | humanize }} leads in 15 minutes"
          action: "Nobody restarts nodes? Then a disk or a processor stands still for longer than cluster.election."
      - alert: UsherElections
        expr: sum by (job) (increase(usher_shard_elections_total[1h])) > 3 * max by (job) (usher_shards)
        labels: {severity: ticket}
        annotations:
          summary: "Shards have elected {{ $value | humanize }} leaders in an hour, and sold nothing meanwhile"
          action: "Nodes crash, or lose each other: their logs say which."
      - alert: UsherUnbalanced
        expr: usher_shards_led_for_others > 0
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} leads {{ $value }} shards that another node should"
          action: "That one lags or does not take them: `usher cluster status`. If this one is drained, no member is there."
      - alert: UsherClockWrong
        expr: abs(usher_clock_ahead_seconds) > 5
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "The clock of {{ $labels.instance }} is {{ $value | humanizeDuration }} ahead of the other nodes'"
          action: "Have it set by NTP. Deadlines go by most clocks, so nothing is lost yet."
      - alert: UsherLinkUnsteady
        expr: increase(usher_link_sessions_total[15m]) > 5
        labels: {severity: ticket}
        annotations:
          summary: "The sessions of {{ $labels.instance }} with node {{ $labels.node }} end again and again"
          action: "A network that loses connections, or a machine that stands still for a second at a time."
      - alert: UsherLinkOverfull
        expr: sum by (instance, node) (increase(usher_link_dropped_frames_total[5m])) > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has more to send to node {{ $labels.node }} than it takes"
          action: "That node is too slow, or the network between them."
      - alert: UsherStrangersKnock
        expr: increase(usher_link_strangers_total[15m]) > 20
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value | humanize }} connections to the cluster's port of {{ $labels.instance }} did not prove its key"
          action: "A node with another JWT_KEY, or somebody who should not reach that port: close it to all but the nodes."
