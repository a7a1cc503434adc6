# The rules over made-up figures: each fires when it should, and not before (promtool test rules).
rule_files:
  - ../../deploy/alerts.yml

evaluation_interval: 1m

tests:
  - interval: 1m
    input_series:
      - {series: 'up{job="usher", instance="a"}', values: '1x5 0x20'}
      - {series: 'usher_reminders_overdue{instance="a"}', values: '0x5 3x20'}
      - {series: 'usher_asks_failed_total{instance="a", reason="overloaded"}', values: '0x5 0+120x20'}
      - {series: 'usher_http_requests_total{instance="a", status="200"}', values: '0+600x25'}
      - {series: 'usher_http_requests_total{instance="a", status="503"}', values: '0x5 0+60x20'}
      - {series: 'usher_commit_seconds_bucket{instance="a", le="0.25"}', values: '0+10x25'}
      - {series: 'usher_commit_seconds_bucket{instance="a", le="0.5"}', values: '0+100x25'}
      - {series: 'usher_commit_seconds_bucket{instance="a", le="+Inf"}', values: '0+100x25'}
      - {series: 'process_open_fds{job="usher", instance="a"}', values: '100x5 900x20'}
      - {series: 'usher_link_up{instance="a", node="2"}', values: '1x5 0x20'}
      - {series: 'usher_link_up{instance="a", node="3"}', values: '1x25'}
      - {series: 'usher_link_strangers_total{instance="a"}', values: '0x5 0+10x20'}
      - {series: 'usher_records_unlike_total{instance="a"}', values: '0x5 1x20'}
      - {series: 'usher_shards_without_leader{instance="a"}', values: '0x5 64x20'}
      - {series: 'usher_disk_free_bytes{instance="a"}', values: '500x5 50x20'}
      - {series: 'usher_disk_reads_failed_total{instance="a"}', values: '0x5 1x20'}
      - {series: 'usher_disk_bytes{instance="a"}', values: '1000x25'}
      - {series: 'usher_certificate_ends_seconds{instance="a"}', values: '605400x25'}
      - {series: 'usher_certificate_ends_seconds{instance="without"}', values: '0x25'}
      - {series: 'usher_backup_taken_seconds{job="usher", instance="a"}', values: '0x5 60x20'}
      - {series: 'usher_backup_taken_seconds{job="usher", instance="b"}', values: '0x25'}
      - {series: 'process_max_fds{job="usher", instance="a"}', values: '1000x25'}
      - {series: 'usher_subscription_oldest_seconds{instance="a", service="orders", subscription="replica"}', values: '5x5 900x20'}
      - {series: 'usher_subscription_letters{instance="a", service="orders", subscription="replica"}', values: '0x5 2x20'}
    alert_rule_test:
      - {eval_time: 5m, alertname: UsherDown, exp_alerts: []}
      - {eval_time: 5m, alertname: UsherDataUnreadable, exp_alerts: []}
      - {eval_time: 5m, alertname: UsherRemindersOverdue, exp_alerts: []}
      - {eval_time: 5m, alertname: UsherServerErrors, exp_alerts: []}
      - {eval_time: 5m, alertname: UsherFilesRunOut, exp_alerts: []}
      - {eval_time: 5m, alertname: UsherLinkDown, exp_alerts: []}
      - {eval_time: 5m, alertname: UsherStrangersKnock, exp_alerts: []}
      - {eval_time: 14m, alertname: UsherSubscriptionWaits, exp_alerts: []}
      - {eval_time: 5m, alertname: UsherDeadLetters, exp_alerts: []}
      - {eval_time: 5m, alertname: UsherNodesDiffer, exp_alerts: []}
      - {eval_time: 5m, alertname: UsherNoLeader, exp_alerts: []}
      - {eval_time: 5m, alertname: UsherDiskFills, exp_alerts: []}
      - {eval_time: 5m, alertname: UsherCertificateEnds, exp_alerts: []}
      - {eval_time: 20m, alertname: UsherBackupOld, exp_alerts: []}
      - eval_time: 20m
        alertname: UsherNodesDiffer
        exp_alerts:
          - exp_labels: {instance: a, severity: page}
            exp_annotations:
              summary: "a has found records that differ between replicas, are unreadable, or do not match its derived data"
              action: "Its log names the shard and the nodes: docs/operating/runbook.md, Symptoms."
      - eval_time: 6m
        alertname: UsherDataUnreadable
        exp_alerts:
          - exp_labels: {instance: a, severity: page}
            exp_annotations:
              summary: "a can't read a part of its data"
              action: "Its log names the file: docs/operating/runbook.md, Repair damaged data."
      - eval_time: 20m
        alertname: UsherNoLeader
        exp_alerts:
          - exp_labels: {instance: a, severity: page}
            exp_annotations:
              summary: "64 shards have no leader, as a sees it: their tickets can't be sold"
              action: "Quorum may be lost: `usher cluster status` names the shards and the missing nodes. If all are connected, check their disks."
      - eval_time: 20m
        alertname: UsherDiskFills
        exp_alerts:
          - exp_labels: {instance: a, severity: page}
            exp_annotations:
              summary: "The disk of a has 5% left"
              action: "Free some space: the node exits when the disk is full. Old backups are in DATA.backups."
      - eval_time: 20m
        alertname: UsherCertificateEnds
        exp_alerts:
          - exp_labels: {instance: a, severity: page}
            exp_annotations:
              summary: "The certificate of a expires within a week, or has expired"
              action: "Replace the certificate files and send SIGHUP."
      - eval_time: 20m
        alertname: UsherSubscriptionWaits
        exp_alerts:
          - exp_labels: {instance: a, service: orders, subscription: replica, severity: ticket}
            exp_annotations:
              summary: "No consumer is keeping up with the subscription replica of orders"
              action: "Check that the service is running; its events are retained. If it has been retired, delete the subscription."
      - eval_time: 20m
        alertname: UsherDeadLetters
        exp_alerts:
          - exp_labels: {instance: a, service: orders, subscription: replica, severity: ticket}
            exp_annotations:
              summary: "2 events of the subscription replica of orders are dead letters"
              action: "Fix the service, then redeliver them from the control room or through the API (docs/reference/events.md)."
      - eval_time: 20m
        alertname: UsherLinkDown
        exp_alerts:
          - exp_labels: {instance: a, node: "2", severity: ticket}
            exp_annotations:
              summary: "a is not connected to node 2"
              action: "Start that node, or check the network path to it. The log gives the cause."
      - eval_time: 20m
        alertname: UsherDown
        exp_alerts:
          - exp_labels: {job: usher, instance: a, severity: page}
            exp_annotations:
              summary: "a is not responding"
              action: "Check the end of its log for a full disk or a startup error: docs/operating/runbook.md covers both."
      - eval_time: 20m
        alertname: UsherRemindersOverdue
        exp_alerts:
          - exp_labels: {instance: a, severity: page}
            exp_annotations:
              summary: "3 reminders on a are overdue"
              action: "usher_gateway_queue above 0: the payment gateway does not answer. Else look at commits and queues."
      - eval_time: 20m
        alertname: UsherAsksFail
        exp_alerts:
          - exp_labels: {instance: a, reason: overloaded, severity: page}
            exp_annotations:
              summary: "2 actor requests per second fail on a: overloaded"
              action: "overloaded: look for the queue that is full. timed_out, unknown: the disk is slow. unavailable: /readyz says why."
      - eval_time: 20m
        alertname: UsherServerErrors
        exp_alerts:
          - exp_labels: {instance: a, severity: page}
            exp_annotations:
              summary: "9.091% of the responses of a are 5xx"
              action: "500 is a bug, with its request's id in the log; 503 is a limit or the disk."
      - eval_time: 20m
        alertname: UsherFilesRunOut
        exp_alerts:
          - exp_labels: {job: usher, instance: a, severity: ticket}
            exp_annotations:
              summary: "a is using 90% of its open file limit"
              action: "Raise LimitNOFILE of the service, or lower limits.connections_max."
      - eval_time: 20m
        alertname: UsherCommitsSlow
        exp_alerts:
          - exp_labels: {instance: a, severity: ticket}
            exp_annotations:
              summary: "p99 commit latency is 497.2ms on a"
              action: "The disk is slow or shared: every command waits for it."

  - interval: 1h
    input_series:
      - {series: 'usher_backup_taken_seconds{job="usher", instance="a"}', values: '60x60'}
      - {series: 'usher_backup_taken_seconds{job="usher", instance="b"}', values: '0x60'}
    alert_rule_test:
      - {eval_time: 48h, alertname: UsherBackupOld, exp_alerts: []}
      - eval_time: 49h
        alertname: UsherBackupOld
        exp_alerts:
          - exp_labels: {job: usher, severity: ticket}
            exp_annotations:
              summary: "The newest backup is older than two days"
              action: "Check the job that runs `usher backup` and the log of the node it targets."

  - interval: 1m
    input_series:
      - {series: 'usher_vital_zones{job="usher", instance="a"}', values: '1x90'}
      - {series: 'usher_vital_zones{job="usher", instance="b"}', values: '1x20 0x70'}
    alert_rule_test:
      - eval_time: 70m
        alertname: UsherZoneIsVital
        exp_alerts:
          - exp_labels: {job: usher, instance: a, severity: ticket}
            exp_annotations:
              summary: "The cluster of a would lose quorum without one of its zones"
              action: "`usher cluster status` names the zone. Spread the nodes over three zones: docs/operating/cluster.md, Zones."

  # One of three is away, one of five, and none of two.
  - interval: 1m
    input_series:
      - {series: 'usher_vital_nodes{job="usher", instance="a"}', values: '2x10'}
      - {series: 'usher_link_up{job="usher", instance="a", node="2"}', values: '1x10'}
      - {series: 'usher_link_up{job="usher", instance="a", node="3"}', values: '0x10'}
      - {series: 'usher_vital_nodes{job="usher", instance="b"}', values: '0x10'}
      - {series: 'usher_link_up{job="usher", instance="b", node="2"}', values: '1x10'}
      - {series: 'usher_link_up{job="usher", instance="b", node="5"}', values: '0x10'}
      - {series: 'usher_vital_nodes{job="usher", instance="c"}', values: '2x10'}
      - {series: 'usher_link_up{job="usher", instance="c", node="2"}', values: '1x10'}
    alert_rule_test:
      - eval_time: 5m
        alertname: UsherQuorumAtRisk
        exp_alerts:
          - exp_labels: {job: usher, instance: a, severity: page}
            exp_annotations:
              summary: "The cluster of a can lose quorum if one more node fails"
              action: "`usher cluster status` shows which node is down or not yet a voter. Do not restart any other node."

  # A node that joins lags, and then votes; one is stuck; one has its votes, and falls behind.
  - interval: 1m
    input_series:
      - {series: 'usher_shards_without_own_vote{job="usher", instance="a"}', values: '64x20 0x20'}
      - {series: 'usher_replicated_entries_behind{job="usher", instance="a"}', values: '900000x20 0x20'}
      - {series: 'usher_shards_without_own_vote{job="usher", instance="b"}', values: '5x40'}
      - {series: 'usher_shards_without_own_vote{job="usher", instance="c"}', values: '0x40'}
      - {series: 'usher_replicated_entries_behind{job="usher", instance="c"}', values: '60000x40'}
    alert_rule_test:
      - eval_time: 35m
        alertname: UsherVotesMissing
        exp_alerts:
          - exp_labels: {job: usher, instance: b, severity: page}
            exp_annotations:
              summary: "b has been waiting to become a voter in 5 shards for half an hour"
              action: "If it replaces a node, keep all other nodes up. Check its progress with `usher cluster status` and its log for errors."
      - eval_time: 15m
        alertname: UsherNodeLags
        exp_alerts:
          - exp_labels: {job: usher, instance: c, severity: ticket}
            exp_annotations:
              summary: "c is 60k log entries behind"
              action: "Its disk, CPU or network is too slow. Its listings are delayed, and all writes would be too if another node failed."

  # One node leads what another does not take; the other has handed over in the end.
  - interval: 1m
    input_series:
      - {series: 'usher_shards_led_for_others{job="usher", instance="a"}', values: '21x30'}
      - {series: 'usher_shards_led_for_others{job="usher", instance="b"}', values: '21x5 0x25'}
    alert_rule_test:
      - eval_time: 20m
        alertname: UsherUnbalanced
        exp_alerts:
          - exp_labels: {job: usher, instance: a, severity: ticket}
            exp_annotations:
              summary: "a leads 21 shards whose preferred leader is another node"
              action: "The preferred leader lags or rejects transfers: see `usher cluster status`. If this node is drained, no other member is available."

  # The leader is killed once, and later again and again.
  - interval: 1m
    input_series:
      - {series: 'usher_shards{job="usher", instance="b"}', values: '64x180'}
      - {series: 'usher_shard_elections_total{job="usher", instance="b"}', values: '0x9 64x109 64+10x60'}
    alert_rule_test:
      - {eval_time: 1h, alertname: UsherElections, exp_alerts: []}
      - eval_time: 3h
        alertname: UsherElections
        exp_alerts:
          - exp_labels: {job: usher, severity: ticket}
            exp_annotations:
              summary: "Shards have elected 600 leaders in an hour, and were unavailable during each election"
              action: "Check the nodes' logs for crashes or lost peer connections."

  # In a small shop: one subscription is never looked at, the other now and then.
  - interval: 1m
    input_series:
      - {series: 'usher_subscription_behind{instance="a", service="mail", subscription="paused"}', values: '1+1x90'}
      - {series: 'usher_subscription_behind{instance="a", service="mail", subscription="polled"}', values: '1+1x40 1+1x49'}
    alert_rule_test:
      - eval_time: 80m
        alertname: UsherSubscriptionWaits
        exp_alerts:
          - exp_labels: {instance: a, service: mail, subscription: paused, severity: ticket}
            exp_annotations:
              summary: "No consumer is keeping up with the subscription paused of mail"
              action: "Check that the service is running; its events are retained. If it has been retired, delete the subscription."

  - interval: 1m
    input_series:
      - {series: 'usher_shards_under_replicated{job="usher", instance="a"}', values: "0 22x200"}
      - {series: 'usher_shards_under_replicated{job="usher", instance="b"}', values: "0 22x200"}
      - {series: 'usher_shards_moving{job="usher", instance="a"}', values: "62-1x40 22x160"}
    alert_rule_test:
      - {eval_time: 4m, alertname: UsherUnderReplicated, exp_alerts: []}
      - eval_time: 10m
        alertname: UsherUnderReplicated
        exp_alerts:
          - exp_labels: {severity: page, job: usher}
            exp_annotations:
              summary: "22 shards have fewer up-to-date replicas than they should"
              action: "`usher cluster status` names the node. Start, replace or remove it: replicas do not move by themselves."
      - {eval_time: 80m, alertname: UsherMovesStalled, exp_alerts: []}
      - eval_time: 180m
        alertname: UsherMovesStalled
        exp_alerts:
          - exp_labels: {severity: ticket, job: usher}
            exp_annotations:
              summary: "22 shards are moving, and none has finished for an hour"
              action: "Check in `usher cluster status` that the target nodes are connected and have disk space."
  # Payments. Node b has the result of an older reconciliation, which must not fire.
  - interval: 1m
    input_series:
      - {series: 'usher_gateway_anomalies_total{instance="a"}', values: '0x5 1x10'}
      - {series: 'usher_payment_webhooks_rejected_total{instance="a"}', values: '0x5 1x10'}
      - {series: 'usher_payment_webhooks_total{instance="a"}', values: '7x15'}
      - {series: 'usher_reconcile_differences{instance="a"}', values: '0x5 2x10'}
      - {series: 'usher_reconcile_completed_seconds{instance="a"}', values: '200x15'}
      - {series: 'usher_reconcile_differences{instance="b"}', values: '1x15'}
      - {series: 'usher_reconcile_completed_seconds{instance="b"}', values: '100x15'}
      - {series: 'usher_reconcile_failures_total{instance="a"}', values: '0x5 3x10'}
    alert_rule_test:
      - {eval_time: 4m, alertname: UsherGatewayAnomalies, exp_alerts: []}
      - eval_time: 10m
        alertname: UsherGatewayAnomalies
        exp_alerts:
          - exp_labels: {severity: page, instance: a}
            exp_annotations:
              summary: "The gateway sent a a malformed or mismatched reply"
              action: "No order was changed. The log names the payment; run `usher payments reconcile`."
      - {eval_time: 4m, alertname: UsherPaymentWebhooksRejected, exp_alerts: []}
      - eval_time: 10m
        alertname: UsherPaymentWebhooksRejected
        exp_alerts:
          - exp_labels: {severity: ticket, instance: a}
            exp_annotations:
              summary: "a rejects every event from Stripe"
              action: "Check STRIPE_WEBHOOK_SECRET and the node's clock."
      - {eval_time: 4m, alertname: UsherPaymentsDiffer, exp_alerts: []}
      - eval_time: 10m
        alertname: UsherPaymentsDiffer
        exp_alerts:
          - exp_labels: {severity: page, instance: a}
            exp_annotations:
              summary: "The latest reconciliation, on a, found differences"
              action: "`usher payments reconcile` lists them (docs/reference/payments.md)."
      - {eval_time: 4m, alertname: UsherReconciliationFails, exp_alerts: []}
      - eval_time: 10m
        alertname: UsherReconciliationFails
        exp_alerts:
          - exp_labels: {severity: ticket, instance: a}
            exp_annotations:
              summary: "a cannot reconcile payments"
              action: "Run `usher payments reconcile` to see why."

  - interval: 1m
    input_series:
      - {series: 'usher_mail_failures_total{instance="a"}', values: '0+2x10'}
      - {series: 'usher_mail_sent_total{instance="a"}', values: '7x10'}
      - {series: 'usher_mail_failures_total{instance="sending"}', values: '0+2x10'}
      - {series: 'usher_mail_sent_total{instance="sending"}', values: '0+1x10'}
    alert_rule_test:
      - {eval_time: 4m, alertname: UsherMailFails, exp_alerts: []}
      - eval_time: 10m
        alertname: UsherMailFails
        exp_alerts:
          - exp_labels: {severity: ticket, instance: a}
            exp_annotations:
              summary: "a cannot send mail"
              action: "GET /api/admin/mail shows the mail server's reply. Waiting mail is kept for five days."

  # The ledger. Node b is not in charge, and reports 0.
  - interval: 1m
    input_series:
      - {series: 'usher_ledger_owed{job="usher", instance="a"}', values: '0x5 300x1450'}
      - {series: 'usher_ledger_payee_debts{job="usher", instance="a"}', values: '0x5 95x1450'}
      - {series: 'usher_disputes_open{job="usher", instance="a"}', values: '0x5 2x10'}
      - {series: 'usher_dispute_deadline_seconds{job="usher", instance="a"}', values: '259800x30'}
      - {series: 'usher_held_near_limit{job="usher", instance="a"}', values: '0x5 40x10'}
      - {series: 'usher_tickets_stranded{job="usher", instance="a"}', values: '0x5 2x10'}
      - {series: 'usher_ledger_orders_under_review{job="usher", instance="a"}', values: '0x5 3x10'}
      - {series: 'usher_ledger_orders_unopened{job="usher", instance="a"}', values: '0x5 7x370'}
      - {series: 'usher_ledger_awaits_reconciliation{job="usher", instance="a"}', values: '0x5 1x70'}
      - {series: 'usher_payouts_refused{job="usher", instance="a"}', values: '0x5 4x370'}
      - {series: 'usher_ledger_round_failures_total{job="usher", instance="a"}', values: '0x5 1+1x60'}
      - {series: 'usher_ledger_totals_bytes{job="usher", instance="a"}', values: '1000000x5 2000000000x10'}
      - {series: 'usher_disputes_open{job="usher", instance="b"}', values: '0x20'}
    alert_rule_test:
      - {eval_time: 1444m, alertname: UsherBuyersOwed, exp_alerts: []}
      - eval_time: 1450m
        alertname: UsherBuyersOwed
        exp_alerts:
          - exp_labels: {severity: ticket, job: usher}
            exp_annotations:
              summary: "Buyers have been owed money for a day, now 300 in total"
              action: "GET /api/admin/ledger/debts says why each refund is not sent. The instruction `pay` advances the shop's money."
      - {eval_time: 1444m, alertname: UsherPayeesInDebt, exp_alerts: []}
      - eval_time: 1450m
        alertname: UsherPayeesInDebt
        exp_alerts:
          - exp_labels: {severity: ticket, job: usher}
            exp_annotations:
              summary: "Payees have owed the shop money for a day, now 95 in total"
              action: "GET /api/admin/ledger/debts names them. Ask them to add funds to their Stripe accounts."
      - {eval_time: 4m, alertname: UsherDisputeOpen, exp_alerts: []}
      - eval_time: 10m
        alertname: UsherDisputeOpen
        exp_alerts:
          - exp_labels: {severity: ticket, job: usher}
            exp_annotations:
              summary: "2 disputes are open"
              action: "GET /api/admin/ledger/disputes lists them with their deadlines. Answer them in Stripe's dashboard."
      - {eval_time: 9m, alertname: UsherDisputeDeadline, exp_alerts: []}
      - eval_time: 11m
        alertname: UsherDisputeDeadline
        exp_alerts:
          - exp_labels: {severity: page, job: usher}
            exp_annotations:
              summary: "A dispute must be answered within three days"
              action: "GET /api/admin/ledger/disputes lists it first. Submit evidence in Stripe's dashboard, or accept the dispute."
      - {eval_time: 4m, alertname: UsherHoldingLimitNear, exp_alerts: []}
      - eval_time: 10m
        alertname: UsherHoldingLimitNear
        exp_alerts:
          - exp_labels: {severity: page, job: usher}
            exp_annotations:
              summary: "The proceeds of 40 orders will reach Stripe's holding limit before their release"
              action: "GET /api/admin/ledger/held marks them. Give the instruction `release`, or refund the buyers."
      - {eval_time: 4m, alertname: UsherTicketsStranded, exp_alerts: []}
      - eval_time: 10m
        alertname: UsherTicketsStranded
        exp_alerts:
          - exp_labels: {severity: ticket, job: usher}
            exp_annotations:
              summary: "2 tickets came back to accounts that are closed"
              action: "GET /api/admin/ledger/stranded lists them. Refund each ticket, because its holder cannot reach it."
      - {eval_time: 4m, alertname: UsherOrdersUnderReview, exp_alerts: []}
      - eval_time: 10m
        alertname: UsherOrdersUnderReview
        exp_alerts:
          - exp_labels: {severity: ticket, job: usher}
            exp_annotations:
              summary: "3 orders of an earlier release need a review"
              action: "GET /api/admin/ledger/debts lists them. No money moves automatically for them until the instruction `accept` or `pay`."
      - {eval_time: 364m, alertname: UsherBooksUnopened, exp_alerts: []}
      - eval_time: 370m
        alertname: UsherBooksUnopened
        exp_alerts:
          - exp_labels: {severity: ticket, job: usher}
            exp_annotations:
              summary: "The books of at least 7 earlier orders are still not opened"
              action: "Check the log of the node that leads shard 0, and run `usher verify` on a backup."
      - {eval_time: 64m, alertname: UsherRestoreUnreconciled, exp_alerts: []}
      - eval_time: 70m
        alertname: UsherRestoreUnreconciled
        exp_alerts:
          - exp_labels: {severity: page, job: usher}
            exp_annotations:
              summary: "Refunds and payouts have been stopped since a restore"
              action: "Stop the original shop, and continue at step 6 of docs/operating/recovery.md. Its step 7 runs `usher payments reconcile --original-stopped`."
      - {eval_time: 364m, alertname: UsherPayoutsRefused, exp_alerts: []}
      - eval_time: 370m
        alertname: UsherPayoutsRefused
        exp_alerts:
          - exp_labels: {severity: ticket, job: usher}
            exp_annotations:
              summary: "The gateway refuses transfers or reversals for 4 payees"
              action: "Check the shop's balance and these accounts in Stripe's dashboard. Each payee sees the reason on the sales page."
      - {eval_time: 30m, alertname: UsherLedgerWorkFails, exp_alerts: []}
      - eval_time: 45m
        alertname: UsherLedgerWorkFails
        exp_alerts:
          - exp_labels: {severity: ticket, job: usher, instance: a}
            exp_annotations:
              summary: "The ledger's periodic work keeps failing on a"
              action: "Payouts may be late. Check its log, the gateway's status, and that every shard has a leader."
      - {eval_time: 4m, alertname: UsherTotalsLarge, exp_alerts: []}
      - eval_time: 10m
        alertname: UsherTotalsLarge
        exp_alerts:
          - exp_labels: {severity: ticket, job: usher, instance: a}
            exp_annotations:
              summary: "The ledger's running totals take more than 1 GiB on a"
              action: "They grow with the number of payees and shows. Make sure that the node has this much memory to spare."
  - interval: 1m
    input_series:
      - {series: 'usher_signing_keys_unreadable{instance="a"}', values: '1x10'}
      - {series: 'usher_signing_keys_unreadable{instance="b"}', values: '0x10'}
    alert_rule_test:
      - eval_time: 5m
        alertname: UsherSigningKeysUnreadable
        exp_alerts:
          - exp_labels: {severity: page, instance: a}
            exp_annotations:
              summary: "a cannot decrypt a signing key, so it cannot show or mail tickets"
              action: "Give it the USHER_DATA_KEY of the other nodes, or of the shop that was backed up."
  - interval: 1m
    input_series:
      - {series: 'usher_archive_age_seconds{instance="a"}', values: '2+60x10'}
      - {series: 'usher_archive_age_seconds{instance="b"}', values: '0x10'}
    alert_rule_test:
      - {eval_time: 4m, alertname: UsherArchiveBehind, exp_alerts: []}
      - eval_time: 6m
        alertname: UsherArchiveBehind
        exp_alerts:
          - exp_labels: {severity: page, instance: a}
            exp_annotations:
              summary: "The archive lacks more than five minutes of writes, which a disaster would lose"
              action: "Read the cause in the log of a. The archive catches up by itself."
