# SPDX-License-Identifier: Apache-2.0
# Add this file to rule_files in prometheus.yml, and scrape at least once a minute. See docs/reference/signals.md.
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

      # A paused port is in the state "recovering" too.
      - alert: BackstopPortReconnecting
        expr: |
          backstop_port_state{backstop_port_state="recovering"} == 1
          unless ignoring (backstop_port_state) backstop_port_paused == 1
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Port {{ $labels.port }} is recovering: it cannot read its queue"
          description: Check the queue, its queue manager and the network. The port stops after recoveryRetries attempts.

      # The cause is not a label of the alert, because it may change during an outage.
      # Each message that an outage spares ends the pause for a moment, hence the average.
      - alert: BackstopPortPaused
        expr: avg_over_time(backstop_port_paused[3m]) > 0.5
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Port {{ $labels.port }} is paused by an outage, or waits at a failed message"
          description: >-
            Cause:{{ range printf "backstop_port_pause_cause{instance=%q,port=%q}" $labels.instance $labels.port | query }}
            {{ .Labels.exception }}{{ end }}. Messages wait, and the port resumes by itself. The console shows the next attempt.

      - alert: BackstopPortStalled
        expr: backstop_port_stalled == 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "Port {{ $labels.port }} is started but cannot deliver"
          description: The bean cannot be created, every session hangs, or a wrapped adapter lost its broker. See the server log.

      # The port has waited already. The range outlasts a restart, and a pause until that has its own alert.
      - alert: BackstopMessagesFailing
        expr: max by (job, port) (max_over_time(backstop_port_failing_messages[5m])) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} messages of port {{ $labels.port }} keep failing"
          description: &fix-before-the-move >-
            Fix the cause before the earliest move{{ range printf "min(backstop_port_first_move_timestamp_seconds{job=%q,port=%q})"
            $labels.job $labels.port | query }}, at {{ .Value | humanizeTimestamp }}{{ end }}. The port's console page has the causes.

      # Steady poison keeps the alert above firing, and must not hide an outage. Its first two minutes are no baseline.
      - alert: BackstopFailingMessagesGrowing
        expr: |
          max by (job, port) (max_over_time(backstop_port_failing_messages[1m])) >= 5
          >= 4 * min_over_time((
            max by (job, port) (max_over_time(backstop_port_failing_messages[1m])) > 0
            and max by (job, port) (backstop_port_failing_messages offset 2m) > 0
          )[15m:30s])
        labels:
          severity: critical
        annotations:
          summary: "The failing messages of port {{ $labels.port }} have grown to {{ $value }}"
          description: *fix-before-the-move

      # Every server reports the whole fleet, so these give one alert for a port.
      - alert: BackstopPortMissing
        expr: max by (job, port) (backstop_fleet_port_servers) == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "No server runs port {{ $labels.port }}"
          description: Its messages wait. Start or resume its server or deploy its bean, or retire the port in the console.

      - alert: BackstopPortRefused
        expr: backstop_port_refused == 1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has refused the bean of port {{ $labels.port }}"
          description: The port's console page has the reason. Correct the setting, and deploy the bean again.

      # A port that is down has an alert of its own.
      - alert: BackstopMessagesNotFlowing
        expr: |
          max by (job, port) (backstop_fleet_port_not_flowing) == 1
          unless on (job, port) backstop_port_condition{condition=~"recovering|stalled"} == 1
          unless on (job, port) avg_over_time(backstop_port_paused[3m]) > 0.5
          unless on (job, port) max_over_time(backstop_port_stopped{stopped_by!~"operator|initial_state|closed"}[2m]) == 1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Messages of port {{ $labels.port }} wait, and none is committed"
          description: The bean may hang, or the port was stopped and not started again. The console has the reason.

      # Set the age that your business can accept.
      - alert: BackstopMessagesWaitingLong
        expr: max by (job, queue_manager, queue) (backstop_input_queue_oldest_message_age_seconds) > 900
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "A message on {{ $labels.queue }} is more than 15 minutes old"
          description: Its port is stopped, stuck or too slow, or no selector matches the message.

      # It begins at 80 % and ends below 70 %. The range outlasts a restart.
      - alert: BackstopInputQueueFilling
        expr: |
          max by (job, queue_manager, queue) (
            backstop_input_queue_depth_messages / backstop_input_queue_capacity_messages
          ) >= 0.8
          or max by (job, queue_manager, queue) (
            max_over_time(backstop_input_queue_depth_messages[5m])
            / max_over_time(backstop_input_queue_capacity_messages[5m])
          ) >= 0.7 and on (job, queue_manager, queue) ALERTS{alertname="BackstopInputQueueFilling"}
        labels:
          severity: critical
        annotations:
          summary: "Input queue {{ $labels.queue }} is {{ $value | humanizePercentage }} full"
          description: When it is full, channels dead-letter good messages. Raise its MAXDEPTH, or remove what holds up its port.

      # It takes over when the two alerts below resolve.
      - alert: BackstopFailedMessagesStay
        expr: max by (job, queue_manager, queue) (backstop_distinct_queue_depth_messages) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} failed messages are still on {{ $labels.queue }}"
          description: >-
            Resend, move or delete them in the console.{{ range printf
            "min(backstop_queue_first_expiry_timestamp_seconds{job=%q,queue_manager=%q,queue=%q})"
            $labels.job $labels.queue_manager $labels.queue | query }} The earliest known expiry is at
            {{ .Value | humanizeTimestamp }}, so the end of this alert can mean that MQ has discarded them.{{ end }}

      # One alert for a queue, however many servers watch it.
      - alert: BackstopBackoutQueueGrowing
        expr: |
          max by (job, queue_manager, queue) (
            backstop_distinct_queue_depth_messages{place="backout"}
            - min_over_time(backstop_distinct_queue_depth_messages{place="backout"}[15m])
          ) > 0
        labels:
          severity: warning
        annotations:
          summary: "Backout queue {{ $labels.queue }} grew by {{ $value }} in 15 minutes"
          description: >-
            Find the cause among the failed messages in the console, fix it, then resend them.{{ range printf
            "min(backstop_queue_first_expiry_timestamp_seconds{job=%q,queue_manager=%q,queue=%q})"
            $labels.job $labels.queue_manager $labels.queue | query }} The earliest known expiry is at
            {{ .Value | humanizeTimestamp }}, so the end of this alert can mean that MQ has discarded them.{{ end }}

      - alert: BackstopDeadLetterQueueGrowing
        expr: |
          max by (job, queue_manager, queue) (
            backstop_distinct_queue_depth_messages{place="dead_letter"}
            - min_over_time(backstop_distinct_queue_depth_messages{place="dead_letter"}[15m])
          ) > 0
        labels:
          severity: warning
        annotations:
          summary: "Dead-letter queue {{ $labels.queue }} grew by {{ $value }} in 15 minutes"
          description: >-
            Find the reason code among the dead letters in the console, fix it, then resend them.{{ range printf
            "min(backstop_queue_first_expiry_timestamp_seconds{job=%q,queue_manager=%q,queue=%q})"
            $labels.job $labels.queue_manager $labels.queue | query }} The earliest known expiry is at
            {{ .Value | humanizeTimestamp }}, so the end of this alert can mean that MQ has discarded them.{{ end }}

      - alert: BackstopTransactionInDoubt
        expr: backstop_xa_oldest_pending_branch_age_seconds > 300
        labels:
          severity: critical
        annotations:
          summary: "A transaction branch has been pending for more than 5 minutes"
          description: Its messages stay locked. /backstop/health names the branch; see docs/reference/transactions.md.

      - alert: BackstopDatabaseTransactionInDoubt
        expr: backstop_database_oldest_pending_branch_age_seconds > 300
        labels:
          severity: critical
        annotations:
          summary: "A database's transaction branch has been pending for more than 5 minutes"
          description: Its rows stay locked. Keep the server's disk. /backstop/health names the branch and the cause.

      # The timestamp shows what recovery has logged before the first scrape, when the counter is not seen to rise.
      - alert: BackstopPartialCommit
        expr: |
          increase(backstop_partial_commits_total[15m]) > 0
          or (
            backstop_last_partial_commit_timestamp_seconds
            unless backstop_last_partial_commit_timestamp_seconds
              == last_over_time(backstop_last_partial_commit_timestamp_seconds[1d] offset 15m)
          )
        labels:
          severity: critical
        annotations:
          summary: "A transaction on {{ $labels.instance }} may have committed only in part ({{ $labels.log_id }})"
          description: >-
            A message may be gone without its database rows, or may be processed twice. The application's team must
            find that id in the server's log, and compare its data with the messages; see
            docs/reference/transactions.md. This alert ends by itself, which repairs nothing.

      - alert: BackstopRecoveryWaiting
        expr: backstop_recovery_waiting == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Recovery after a crash is waiting for {{ $labels.resource }}"
          description: >-
            The server's XA transactions wait too. Make a database or queue manager reachable, with a valid login and
            the recovery grants. For a node id, restart with the old name; a copy of a running server must delete its
            node id file instead. Restart a server whose recovery has died. backstop check gives the details.

      - alert: BackstopJournalLosingEntries
        expr: increase(backstop_journal_dropped_entries_total[15m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "The failure journal dropped entries"
          description: The causes of some failures are lost. Check the database; see docs/reference/journal.md.

      - alert: BackstopJournalUnavailable
        expr: backstop_journal_available == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The failure journal cannot write to its database"
          description: Deliveries continue. The console shows the error; see docs/reference/journal.md.

      # Change the job name if your scrape configuration has another.
      - alert: BackstopScrapeFailing
        expr: up{job="backstop"} == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "Cannot read the metrics of {{ $labels.instance }}"
          description: No other alert can fire. Check the server, the console application and the scrape token.
