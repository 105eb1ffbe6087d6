# SPDX-License-Identifier: Apache-2.0
# Add this file to rule_files in prometheus.yml, and scrape at least once a minute. See docs/signals.md.
groups:
  - name: backstop
    rules:
      # The second half catches a stop that ended between two scrapes.
      - alert: BackstopPortStopped
        expr: |
          max_over_time(backstop_port_stopped{stopped_by!~"operator|initial_state|closed"}[2m]) == 1
          or increase(backstop_port_stops_total{stopped_by!~"operator|initial_state|closed"}[2m]) > 0
        labels:
          severity: critical
        annotations:
          summary: "Port {{ $labels.port }} stopped: {{ $labels.stopped_by }}"
          description: Read the cause on the port's console page, fix it, then start the port.

      - alert: BackstopPortReconnecting
        expr: backstop_port_state{backstop_port_state="recovering"} == 1
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Port {{ $labels.port }} cannot reach its queue manager"
          description: Check the queue manager and the network. The port stops after recoveryRetries attempts.

      - alert: BackstopPortStalled
        expr: backstop_port_stalled == 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "Port {{ $labels.port }} is started but cannot deliver"
          description: The bean cannot be created, every session hangs, or a wrapped adapter lost its broker. See the server log.

      # One alert for a queue, however many servers watch it.
      - alert: BackstopBackoutQueueGrowing
        expr: |
          max by (job, queue_manager, queue) (
            backstop_queue_depth_messages{place="backout"}
            - min_over_time(backstop_queue_depth_messages{place="backout"}[15m])
          ) > 0
        labels:
          severity: warning
        annotations:
          summary: "Backout queue {{ $labels.queue }} grew by {{ $value }} in 15 minutes"
          description: Find the cause among the failed messages in the console, fix it, then resend them.

      - alert: BackstopDeadLetterQueueGrowing
        expr: |
          max by (job, queue_manager, queue) (
            backstop_queue_depth_messages{place="dead_letter"}
            - min_over_time(backstop_queue_depth_messages{place="dead_letter"}[15m])
          ) > 0
        labels:
          severity: warning
        annotations:
          summary: "Dead-letter queue {{ $labels.queue }} grew by {{ $value }} in 15 minutes"
          description: Find the reason code among the dead letters in the console, fix it, then resend them.

      - alert: BackstopTransactionInDoubt
        expr: backstop_xa_oldest_pending_branch_age_seconds > 300
        labels:
          severity: critical
        annotations:
          summary: "A transaction branch has been pending for more than 5 minutes"
          description: Its messages stay locked. /backstop/health names the branch; see docs/transactions.md.

      - alert: BackstopJournalLosingEntries
        expr: increase(backstop_journal_dropped_entries_total[15m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "The failure journal dropped entries"
          description: Messages are safe, but some causes are lost. Check the database; see docs/journal.md.

      - alert: BackstopJournalUnavailable
        expr: backstop_journal_available == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The failure journal cannot write to its database"
          description: Deliveries continue. The console shows the error; see docs/journal.md.

      # Change the job name if your scrape configuration has another.
      - alert: BackstopScrapeFailing
        expr: up{job="backstop"} == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "Cannot read the metrics of {{ $labels.instance }}"
          description: No other alert can fire. Check the server, the console application and the scrape token.
