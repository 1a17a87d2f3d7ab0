import type { RestoreTestResult, RunbookId, RunState } from '@steward/contracts'
import type { Generated, GeneratedAlways } from 'kysely'

/** The tables. Times are Unix seconds; JSON columns contain data that is only read and written as a whole. */
export type Tables = {
  connections: {
    id: string
    name: string
    created_at: number
    reading: string | null
    token: string | null
    token_id: string | null
    made_reader: number
    endpoints: string
  }
  sessions: {
    id_hash: string
    created_at: number
    last_seen_at: number
    absolute_end: number
    holders: string
    address: string | null
    device: string | null
  }
  viewers: { cluster: string; user: string; rights: string; denied: string; read_at: number }
  pictures: { cluster: string; at: number; picture: string }
  audit: {
    seq: number
    at: number
    cluster: string | null
    user: string
    address: string
    action: string
    calls: string
    outcome: string
    detail: string
    hash: string
  }
  settings: { key: string; value: string }
  findings: { cluster: string; id: string; row: string }
  incidents: { cluster: string; id: string; record: string }
  runs: {
    id: Generated<number>
    cluster: string
    /** `<kind>/<id>` */
    subject: string
    active: number
    /** The user who requested the run, and whose `key` it has. A take-over only changes `record`. */
    user: string
    /** The idempotency key of the request that started the run. */
    key: string
    parent: number | null
    started_at: number
    record: string
    /** Checks, title and impact at the time of the start. */
    plan: string
    runbook: GeneratedAlways<RunbookId>
    state: GeneratedAlways<RunState>
    continues: GeneratedAlways<number | null>
    /** The run that this one cleans up after. */
    follows: GeneratedAlways<number | null>
  }
  /** One row for each finished run. `summary` and `description` are JSON, and null until they have been written. */
  run_summaries: { run: number; clean_up_at: number | null; summary: string | null; description: string | null }
  run_log: { run: number; seq: number; at: number; step: string | null; kind: string; text: string; user: string }
  /** The objects that each run locks; `shared` if the run does not change them. */
  run_holds: { run: number; cluster: string; subject: string; shared: number }
  /** `settings`, `count` and `obstacle` are JSON. */
  guest_updates: {
    cluster: string
    vmid: number
    guest_since: number
    settings: string
    count: string | null
    obstacle: string | null
    output: string | null
    rollback_withdrawn_at: number | null
  }
  /** `report` is JSON. */
  guest_applications: { cluster: string; vmid: number; record: string }
  guest_update_reports: { cluster: string; vmid: number; label: string; run: number; at: number; report: string }
  restore_tests: {
    id: Generated<number>
    cluster: string
    vmid: number
    at: number
    run: number | null
    volume: string | null
    backup_at: number | null
    result: RestoreTestResult
    says: string
    duration_sec: number | null
    mark: string | null
  }
  restore_test_screenshots: { cluster: string; mark: string; png: Buffer }
  /** See `Schedule`. `input`, `selector`, `recurrence`, `actor`, `confirmed` and `status` are JSON. */
  schedules: {
    id: Generated<number>
    cluster: string
    runbook: RunbookId
    input: string
    recurring: string | null
    window_from: number
    window_until: number | null
    must_match: number
    user: string
    actor: string
    address: string
    created_at: number
    follows: number | null
    run: number
    key: string
    confirmed: string
    status: string
  }
  /** The PVE API tokens of unfinished runs and of schedules, sealed. `user` is the token's id. */
  actor_tokens: { cluster: string; user: string; sealed: string }
  /** `sealed`: the ticket; null once PVE no longer accepts it. */
  kept_sign_ins: {
    run: number
    cluster: string
    user: string
    until: number
    ticket_at: number
    sealed: string | null
  }
  /** Secrets that were typed for runs, sealed with AES-256-GCM. */
  run_secrets: { id: string; cluster: string; user: string; created_at: number; sealed: string }
  /** The sealed key of `sealed-json.ts`; at most one row. */
  text_keys: { id: number; sealed: string }
  drafts: {
    cluster: string
    user: string
    id: string
    runbook: string
    guest: string | null
    version: number
    saved_at: number
    typed: string
  }
  freezes: { cluster: string; freeze: string }
  /** Steward's own SSH key; one row. */
  channel_keys: { id: number; public_key: string; private_key: string }
  channels: {
    cluster: string
    node: string
    host: string
    port: number
    user: string
    host_key: string | null
    seen_host_key: string | null
    proven_at: number | null
    /** The digest of the dispatcher script that was last verified on the node. */
    proven_digest: string | null
    command_versions: string
    probes: string
    problem: string | null
  }
  /** `pin` is a salted hash. */
  boards: { id: string; created_at: number; board: string; pin: string | null }
  /** The confirmed links to the web pages of guests. */
  web_pages: { cluster: string; vmid: string; url: string; guest_since: number; trust: 'user' | 'admin' | 'approved' }
  page_checks: { id: string; status: number | null; down_since: number | null }
  /** The sealed tokens for boards' actions. */
  board_access: { board: string; cluster: string; identity: string; token: string }
  board_embeds: {
    id: string
    board: string
    name: string
    origins: string
    key_hash: string
    created_at: number
    last_seen_at: number | null
  }
  /** Tablets that show a board or wait for a user to assign one. Keys are stored as hashes. */
  board_devices: {
    id: string
    created_at: number
    name: string
    board: string | null
    code: string
    key_hash: string
    old_key_hash: string | null
    key_generation: Generated<number>
    key_used_at: number | null
    last_seen_at: number
    locked: number
    /** The IP address of the device's first request. */
    address: string
    wrong_pins: number
    pin_locked_until: number
  }
  /** `secrets` sealed with AES-256-GCM. */
  notification_targets: { id: string; created_at: number; choices: string; secrets: string; origin: string | null }
  /** The unresolved problems that each target has been notified of. */
  notification_told: { target: string; cluster: string; finding: string; at: number; row: string }
  notifications: {
    id: Generated<number>
    target: string
    at: number
    title: string
    state: string
    tries: number
    answer: string
  }
  /** The sealed keys that identify PVE's messages to Steward, by cluster. */
  pve_keys: { cluster: string; sealed: string }
  pve_messages: { cluster: string; topic: string; at: number; row: string }
  /** Periods in which a cluster was read. */
  history_watch: { cluster: string; at: number; until: number }
  /** Versioned objects with their current settings. If several share a name, only the last one still exists. */
  version_subjects: {
    id: Generated<number>
    cluster: string
    kind: string
    subject: string
    since: number
    read_at: number
    settings: string
    /** 1: a container that was last read by a release that kept no `lxc.*` lines. */
    lacks_raw_lines: Generated<number>
  }
  versions: {
    id: Generated<number>
    subject: number
    at: number
    after: number
    by: string | null
    changes: string
  }
  /** All objects that ever existed; `state` and the columns after it have the current values. */
  guest_identities: {
    cluster: string
    vmid: string
    kind: string
    name: string | null
    pool: string | null
    config: string | null
    removed_at: number
    since: number
    last_run: number
  }
  history_subjects: {
    id: Generated<number>
    cluster: string
    kind: string
    subject: string
    name: string
    since: number
    gone_at: number | null
    state: string
    node: string | null
    state_at: number
    started_at: number | null
  }
  /** `results` is JSON, with an entry for each guest. */
  backup_tasks: {
    cluster: string
    upid: string
    node: string
    started_at: number
    ended_at: number
    storage: string | null
    results: string
  }
  /** The period of which `backup_tasks` has all of a node's tasks. */
  backup_task_periods: { cluster: string; node: string; known_from: number; read_at: number }
  /** The last complete list of each storage's backups, as JSON. */
  backup_listings: { cluster: string; storage: string; listed_at: number; backups: string }
  /** `sealed`: compressed JSON. */
  saved_settings: {
    id: Generated<number>
    cluster: string
    node: string
    installation: string
    saved_at: number
    sealed: string
  }
  history_states: { subject: number; at: number; state: string; node: string | null }
  history_problems: {
    id: Generated<number>
    cluster: string
    finding: string
    kind: string
    subject: string
    rule: string
    severity: string
    params: string
    at: number
    ended_at: number | null
  }
  history_series: {
    id: Generated<number>
    subject: number
    unit: string
    name: string
    step: number
    max: number | null
  }
  /** See history/blocks.ts. */
  history_values: { series: number; block: number; points: Uint8Array }
}
