# Alert rules for Prometheus. Each says what a person should do; docs/operating/runbook.md has more. Names
# and help texts of the metrics: GET /metrics.
groups:
  - name: usher
    rules:
      - alert: UsherDown
        expr: up{job="usher"} == 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} is not responding"
          action: "Check the end of its log for a full disk or a startup error: docs/operating/runbook.md covers both."
      - alert: UsherDiskFills
        expr: usher_disk_free_bytes / usher_disk_bytes < 0.1
        for: 10m
        labels: {severity: page}
        annotations:
          summary: "The disk of {{ $labels.instance }} has {{ $value | humanizePercentage }} left"
          action: "Free some space: the node exits when the disk is full. Old backups are in DATA.backups."
      - alert: UsherDataUnreadable
        expr: usher_disk_reads_failed_total > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} can't read a part of its data"
          action: "Its log names the file: docs/operating/runbook.md, Repair damaged data."
      - alert: UsherCertificateEnds
        expr: usher_certificate_ends_seconds > 0 and usher_certificate_ends_seconds - time() < 7 * 86400
        labels: {severity: page}
        annotations:
          summary: "The certificate of {{ $labels.instance }} expires within a week, or has expired"
          action: "Replace the certificate files and send SIGHUP."
      # One node's backup covers a cluster. Does not fire if no backup was ever taken.
      - alert: UsherBackupOld
        expr: max by (job) (usher_backup_taken_seconds) > 0 and time() - max by (job) (usher_backup_taken_seconds) > 2 * 86400
        labels: {severity: ticket}
        annotations:
          summary: "The newest backup is older than two days"
          action: "Check the job that runs `usher backup` and the log of the node it targets."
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
          summary: "{{ $value | humanize }} actor requests per second fail on {{ $labels.instance }}: {{ $labels.reason }}"
          action: "overloaded: look for the queue that is full. timed_out, unknown: the disk is slow. unavailable: /readyz says why."
      - alert: UsherServerErrors
        expr: sum by (instance) (rate(usher_http_requests_total{status=~"5.."}[5m])) / sum by (instance) (rate(usher_http_requests_total[5m])) > 0.02
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the responses of {{ $labels.instance }} are 5xx"
          action: "500 is a bug, with its request's id in the log; 503 is a limit or the disk."
      - alert: UsherRemindersOverdue
        expr: usher_reminders_overdue > 0
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $value }} reminders on {{ $labels.instance }} are overdue"
          action: "usher_gateway_queue above 0: the payment gateway does not answer. Else look at commits and queues."
      - alert: UsherCommitsSlow
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(usher_commit_seconds_bucket[5m]))) > 0.25
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "p99 commit latency is {{ $value | humanizeDuration }} on {{ $labels.instance }}"
          action: "The disk is slow or shared: every command waits for it."
      - alert: UsherMostPaymentsDeclined
        expr: sum by (instance) (increase(usher_payments_declined_total[30m])) > 10 and sum by (instance) (increase(usher_payments_declined_total[30m])) > 3 * sum by (instance) (increase(usher_orders_paid_total[30m]))
        labels: {severity: ticket}
        annotations:
          summary: "Most payments on {{ $labels.instance }} are declined"
          action: "Check the gateway's dashboard for card testing or an account problem."
      - alert: UsherSubscriptionWaits
        # The last clause detects an hour without progress, such as a paused webhook in a small shop.
        expr: >-
          usher_subscription_oldest_seconds > 600 or usher_subscription_behind > 10000
          or (usher_subscription_behind offset 1h > 0 and min_over_time(usher_subscription_behind[1h]) > 0
          and resets(usher_subscription_behind[1h]) == 0 and delta(usher_subscription_behind[1h]) > 0)
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "No consumer is keeping up with the subscription {{ $labels.subscription }} of {{ $labels.service }}"
          action: "Check that the service is running; its events are retained. If it has been retired, delete the subscription."
      - alert: UsherDeadLetters
        expr: usher_subscription_letters > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} events of the subscription {{ $labels.subscription }} of {{ $labels.service }} are dead letters"
          action: "Fix the service, then redeliver them from the control room or through the API (docs/reference/events.md)."
      - alert: UsherPaymentUnsettled
        expr: usher_oldest_unsettled_payment_seconds > 3600
        labels: {severity: page}
        annotations:
          summary: "A payment on {{ $labels.instance }} has had no outcome for {{ $value | humanizeDuration }}"
          action: "`usher payments` lists it. Look it up in the gateway's dashboard and record the outcome with `usher settle` (docs/operating/runbook.md)."
      - alert: UsherGatewayMisconfigured
        expr: increase(usher_gateway_misconfigured_total[10m]) > 0
        labels: {severity: page}
        annotations:
          summary: "The gateway rejects the configuration of {{ $labels.instance }}: no payment can be taken"
          action: "The log says why (NO PAYMENT CAN BE TAKEN): the secret key, the account, or its currency."
      - alert: UsherGatewayAnomalies
        expr: increase(usher_gateway_anomalies_total[15m]) > 0
        labels: {severity: page}
        annotations:
          summary: "The gateway sent {{ $labels.instance }} a malformed or mismatched reply"
          action: "No order was changed. The log names the payment; run `usher payments reconcile`."
      - alert: UsherPaymentWebhooksRejected
        expr: increase(usher_payment_webhooks_rejected_total[15m]) > 0 and increase(usher_payment_webhooks_total[15m]) == 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} rejects every event from Stripe"
          action: "Check STRIPE_WEBHOOK_SECRET and the node's clock."
      - alert: UsherPaymentsDiffer
        expr: usher_reconcile_differences > 0 and usher_reconcile_completed_seconds == on (job) group_left max by (job) (usher_reconcile_completed_seconds)
        labels: {severity: page}
        annotations:
          summary: "The latest reconciliation, on {{ $labels.instance }}, found differences"
          action: "`usher payments reconcile` lists them (docs/reference/payments.md)."
      - alert: UsherReconciliationFails
        expr: increase(usher_reconcile_failures_total[2h]) > 2
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} cannot reconcile payments"
          action: "Run `usher payments reconcile` to see why."
      # The ledger. Only the leader of shard 0 reports these, and the other nodes report 0.
      - alert: UsherBuyersOwed
        expr: max by (job) (usher_ledger_owed) > 0
        for: 1d
        labels: {severity: ticket}
        annotations:
          summary: "Buyers have been owed money for a day, now {{ $value }} in total"
          action: "GET /api/admin/ledger/debts says why each refund is not sent. The instruction `pay` advances the shop's money."
      - alert: UsherPayeesInDebt
        expr: max by (job) (usher_ledger_payee_debts) > 0
        for: 1d
        labels: {severity: ticket}
        annotations:
          summary: "Payees have owed the shop money for a day, now {{ $value }} in total"
          action: "GET /api/admin/ledger/debts names them. Ask them to add funds to their Stripe accounts."
      - alert: UsherDisputeOpen
        expr: max by (job) (usher_disputes_open) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} disputes are open"
          action: "GET /api/admin/ledger/disputes lists them with their deadlines. Answer them in Stripe's dashboard."
      # It ends at the deadline, because an answered dispute stays open until the bank decides.
      - alert: UsherDisputeDeadline
        expr: max by (job) (usher_dispute_deadline_seconds) - time() > 0 < 3 * 86400
        labels: {severity: page}
        annotations:
          summary: "A dispute must be answered within three days"
          action: "GET /api/admin/ledger/disputes lists it first. Submit evidence in Stripe's dashboard, or accept the dispute."
      - alert: UsherHoldingLimitNear
        expr: max by (job) (usher_held_near_limit) > 0
        labels: {severity: page}
        annotations:
          summary: "The proceeds of {{ $value }} orders will reach Stripe's holding limit before their release"
          action: "GET /api/admin/ledger/held marks them. Give the instruction `release`, or refund the buyers."
      - alert: UsherTicketsStranded
        expr: max by (job) (usher_tickets_stranded) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} tickets came back to accounts that are closed"
          action: "GET /api/admin/ledger/stranded lists them. Refund each ticket, because its holder cannot reach it."
      - alert: UsherOrdersUnderReview
        expr: max by (job) (usher_ledger_orders_under_review) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} orders of an earlier release need a review"
          action: "GET /api/admin/ledger/debts lists them. No money moves automatically for them until the instruction `accept` or `pay`."
      - alert: UsherBooksUnopened
        expr: max by (job) (usher_ledger_orders_unopened) > 0
        for: 6h
        labels: {severity: ticket}
        annotations:
          summary: "The books of at least {{ $value }} earlier orders are still not opened"
          action: "Check the log of the node that leads shard 0, and run `usher verify` on a backup."
      - alert: UsherRestoreUnreconciled
        expr: max by (job) (usher_ledger_awaits_reconciliation) > 0
        for: 1h
        labels: {severity: page}
        annotations:
          summary: "Refunds and payouts have been stopped since a restore"
          action: "Stop the original shop, and continue at step 6 of docs/operating/recovery.md. Its step 7 runs `usher payments reconcile --original-stopped`."
      - alert: UsherPayoutsRefused
        expr: max by (job) (usher_payouts_refused) > 0
        for: 6h
        labels: {severity: ticket}
        annotations:
          summary: "The gateway refuses transfers or reversals for {{ $value }} payees"
          action: "Check the shop's balance and these accounts in Stripe's dashboard. Each payee sees the reason on the sales page."
      - alert: UsherLedgerWorkFails
        expr: increase(usher_ledger_round_failures_total[30m]) > 1
        for: 30m
        labels: {severity: ticket}
        annotations:
          summary: "The ledger's periodic work keeps failing on {{ $labels.instance }}"
          action: "Payouts may be late. Check its log, the gateway's status, and that every shard has a leader."
      - alert: UsherTotalsLarge
        expr: usher_ledger_totals_bytes > 2^30
        labels: {severity: ticket}
        annotations:
          summary: "The ledger's running totals take more than 1 GiB on {{ $labels.instance }}"
          action: "They grow with the number of payees and shows. Make sure that the node has this much memory to spare."
      - alert: UsherSigningKeysUnreadable
        expr: usher_signing_keys_unreadable > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} cannot decrypt a signing key, so it cannot show or mail tickets"
          action: "Give it the USHER_DATA_KEY of the other nodes, or of the shop that was backed up."
      - alert: UsherArchiveBehind
        expr: usher_archive_age_seconds > 300
        labels: {severity: page}
        annotations:
          summary: "The archive lacks more than five minutes of writes, which a disaster would lose"
          action: "Read the cause in the log of {{ $labels.instance }}. The archive catches up by itself."
      - alert: UsherMailFails
        expr: increase(usher_mail_failures_total[20m]) > 0 and increase(usher_mail_sent_total[20m]) == 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} cannot send mail"
          action: "GET /api/admin/mail shows the mail server's reply. Waiting mail is kept for five days."
      - alert: UsherExceptions
        expr: increase(usher_jobs_failed_total[15m]) + increase(usher_jobs_given_up_total[15m]) + increase(usher_failures_total[15m]) > 0
        labels: {severity: ticket}
        annotations:
          summary: "An actor or worker job threw an exception or timed out on {{ $labels.instance }}"
          action: "The log names the worker or the actor. Affected requests received an error. Please report this as a bug."
      - alert: UsherFilesRunOut
        expr: process_open_fds{job="usher"} / process_max_fds{job="usher"} > 0.8
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} is using {{ $value | humanizePercentage }} of its open file limit"
          action: "Raise LimitNOFILE of the service, or lower limits.connections_max."
      - alert: UsherLimitsRefuse
        expr: rate(usher_connections_refused_total[5m]) + rate(usher_requests_refused_total[5m]) > 1
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} refuses {{ $value | humanize }} connections and requests a second"
          action: "If one client is being throttled, no action is needed. Otherwise find which limit in config/usher.toml is reached."
      # In a cluster (docs/operating/cluster.md).
      - alert: UsherLinkDown
        expr: usher_link_up == 0
        for: 2m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} is not connected to node {{ $labels.node }}"
          action: "Start that node, or check the network path to it. The log gives the cause."
      # Clusters of one or two nodes never tolerate a failure, so they are excluded.
      - alert: UsherQuorumAtRisk
        expr: usher_vital_nodes > 0 and on (job, instance) count by (job, instance) (usher_link_up) >= 2
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "The cluster of {{ $labels.instance }} can lose quorum if one more node fails"
          action: "`usher cluster status` shows which node is down or not yet a voter. Do not restart any other node."
      - alert: UsherUnderReplicated
        expr: max by (job) (usher_shards_under_replicated) > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $value }} shards have fewer up-to-date replicas than they should"
          action: "`usher cluster status` names the node. Start, replace or remove it: replicas do not move by themselves."
      - alert: UsherMovesStalled
        expr: max by (job) (usher_shards_moving > 0 and changes(usher_shards_moving[1h]) == 0)
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} shards are moving, and none has finished for an hour"
          action: "Check in `usher cluster status` that the target nodes are connected and have disk space."
      - alert: UsherNodesDiffer
        expr: increase(usher_records_unlike_total[1d]) > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} has found records that differ between replicas, are unreadable, or do not match its derived data"
          action: "Its log names the shard and the nodes: docs/operating/runbook.md, Symptoms."
      - alert: UsherNoLeader
        expr: usher_shards_without_leader > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $value }} shards have no leader, as {{ $labels.instance }} sees it: their tickets can't be sold"
          action: "Quorum may be lost: `usher cluster status` names the shards and the missing nodes. If all are connected, check their disks."
      - alert: UsherVotesMissing
        expr: usher_shards_without_own_vote > 0
        for: 30m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} has been waiting to become a voter in {{ $value }} shards for half an hour"
          action: "If it replaces a node, keep all other nodes up. Check its progress with `usher cluster status` and its log for errors."
      - alert: UsherNodeLags
        expr: usher_replicated_entries_behind > 50000 and usher_shards_without_own_vote == 0
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} is {{ $value | humanize }} log entries behind"
          action: "Its disk, CPU or network is too slow. Its listings are delayed, and all writes would be too if another node failed."
      - alert: UsherZoneIsVital
        expr: usher_vital_zones > 0
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "The cluster of {{ $labels.instance }} would lose quorum without one of its zones"
          action: "`usher cluster status` names the zone. Spread the nodes over three zones: docs/operating/cluster.md, Zones."
      - alert: UsherLeadsMove
        expr: increase(usher_shards_deposed_total[15m]) > 3 * usher_shards
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has lost shard leadership {{ $value | humanize }} times in 15 minutes"
          action: "Unless nodes are being restarted, a disk or CPU is stalling for longer than cluster.election."
      - alert: UsherElections
        expr: sum by (job) (increase(usher_shard_elections_total[1h])) > 3 * max by (job) (usher_shards)
        labels: {severity: ticket}
        annotations:
          summary: "Shards have elected {{ $value | humanize }} leaders in an hour, and were unavailable during each election"
          action: "Check the nodes' logs for crashes or lost peer connections."
      - alert: UsherUnbalanced
        expr: usher_shards_led_for_others > 0
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} leads {{ $value }} shards whose preferred leader is another node"
          action: "The preferred leader lags or rejects transfers: see `usher cluster status`. If this node is drained, no other member is available."
      - alert: UsherClockWrong
        expr: abs(usher_clock_ahead_seconds) > 5
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "The clock of {{ $labels.instance }} is {{ $value | humanizeDuration }} ahead of the other nodes'"
          action: "Synchronize it with NTP. Deadlines follow the majority of clocks, so they are not affected yet."
      - alert: UsherLinkUnsteady
        expr: increase(usher_link_sessions_total[15m]) > 5
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} keeps reconnecting to node {{ $labels.node }}"
          action: "Check for dropped network connections or a machine that stalls for a second or more."
      - alert: UsherLinkOverfull
        expr: sum by (instance, node) (increase(usher_link_dropped_frames_total[5m])) > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} is dropping frames for node {{ $labels.node }}: the send queue is full"
          action: "That node is too slow, or the network between them."
      - alert: UsherStrangersKnock
        expr: increase(usher_link_strangers_total[15m]) > 20
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value | humanize }} connections to the peer port of {{ $labels.instance }} failed to authenticate"
          action: "Check for a node with a different JWT_KEY, and restrict the port to cluster members."
