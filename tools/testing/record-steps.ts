import type { ApiRequestStep } from './replay-requests.ts'

const at = '/api/clusters/{cluster}'
const get = (path: string, more: Partial<ApiRequestStep> = {}): ApiRequestStep => ({ call: `GET ${path}`, ...more })

/** Plans and starts a run, and waits until its record has `until`. */
const run = (key: string, runbook: string, input: object, until: string | null = 'endedAt'): ApiRequestStep[] => [
  { call: `POST ${at}/runs/plan`, body: { runbook, input }, keep: { hash: 'hash' } },
  {
    call: `POST ${at}/runs`,
    body: { runbook, input, hash: '{hash}', key: `recorded-${key}` },
    keep: { run: 'id' },
  },
  ...(until === null ? [] : [get(`${at}/runs/{run}`, { until })]),
]

/** Plans a run and schedules it for a time after the update. */
const schedule = (key: string, runbook: string, input: object): ApiRequestStep[] => [
  { call: `POST ${at}/runs/plan`, body: { runbook, input }, keep: { hash: 'hash', confirm: 'confirm' } },
  {
    call: `POST ${at}/runs`,
    body: {
      runbook,
      input,
      hash: '{hash}',
      confirm: '{confirm}',
      key: `recorded-${key}`,
      planned: { from: '{inHalfAnHour}', until: '{inSixHours}' },
    },
  },
]

function recurring(key: string, action: object, cron: string): ApiRequestStep[] {
  const body = { action, recurrence: { cron, timeZone: 'Europe/Berlin' }, key: key.padEnd(20, '0') }
  return [
    { call: `POST ${at}/schedules/plan`, body, keep: { hash: 'hash' } },
    { call: `POST ${at}/schedules`, body: { ...body, hash: '{hash}' }, keep: { schedule: 'id', run: 'next.run' } },
  ]
}

/** Triggers an event in the simulated world. */
const event = (type: string, values: object): ApiRequestStep => ({ call: 'EVENT /event', body: { type, ...values } })

const account = { username: 'root', realm: 'pam', password: 'steward-demo' }

/** The first start, and settings of every kind. */
export const setupSteps: readonly ApiRequestStep[] = [
  { call: 'POST /api/setup/unlock', body: { code: '{code}' } },
  { call: 'POST /api/connections/probe', body: { address: 'https://{host}:{port}' } },
  {
    call: 'POST /api/connections',
    body: { host: '{host}', port: '{port}', trust: '{fingerprint}', name: 'Home' },
    keep: { cluster: 'id' },
  },
  { call: 'POST /api/connections/{cluster}/reading/paste', body: { token: '{token}' } },
  { call: 'POST /api/session/sign-in', body: { cluster: '{cluster}', ...account } },
  get('/api/connections', { until: '0.parts.*.readAt' }),
  get(`${at}/guests`, { until: 'rows.5' }),
  get(`${at}/nodes`, { until: 'rows.*.kernel' }),
  get(`${at}/tasks`, { until: 'rows.0' }),
  get(`${at}/findings`, { until: 'rows.1', keep: { finding: 'rows.0.id' } }),

  { call: `PUT ${at}/rules`, body: { profile: 'production', thresholds: { 'certificate-expiring.soon': 9 } } },
  { call: `PUT ${at}/rules`, body: { switches: { 'guest-agent-off': false }, ignores: ['minecraft'] } },
  {
    call: `POST ${at}/findings/snooze`,
    body: { id: '{finding}', until: 4_000_000_000, reason: 'the part is ordered' },
  },
  { call: `POST ${at}/findings/on-purpose`, body: { id: '{finding}', reason: 'it is meant so' } },
  { call: `POST ${at}/findings/reopen`, body: { id: '{finding}' } },

  ...run('stop', 'guest-power', { vmid: 113, action: 'stop' }),
  { call: `PUT ${at}/freeze`, body: { frozen: true, until: null, reason: 'guests are here' } },
  { call: `PUT ${at}/freeze`, body: { frozen: false } },

  {
    call: 'PUT /api/boards/board0000000000001',
    body: {
      name: 'Home',
      locale: 'en',
      notices: [],
      version: 0,
      tiles: [
        {
          id: 'tile00000000000001',
          name: 'Films',
          picture: 'film',
          photo: null,
          watches: [{ cluster: '{cluster}', kind: 'guest', id: '103' }],
          actions: [],
          help: '',
          isCaredFor: false,
        },
      ],
    },
  },
  {
    call: 'PUT /api/notifications/targets/target000000000001',
    body: {
      name: 'Phone',
      kind: 'ntfy',
      settings: { server: 'http://127.0.0.1:1', topic: 'steward' },
      secrets: { token: 'tk_recorded' },
      isPrivate: false,
      locale: 'en',
      severity: 'warning',
      route: { clusters: [], areas: [], tags: [] },
      quiet: null,
      repeatHours: null,
      enabled: false,
    },
  },

  { call: `POST ${at}/restore-test-token` },
  ...recurring('shutdown', { kind: 'shutdown', guests: { vmids: [103] } }, '0 23 * * *'),
  { call: `PUT ${at}/schedules/{schedule}/pause`, body: { paused: true } },
  {
    call: `POST ${at}/guest-updates/settings`,
    body: {
      guests: [{ vmid: 103, settings: { rollBack: true, reboot: true, isCritical: false, backupStorage: null } }],
    },
  },
]

/** For releases with guest updates: schedules, a restore test, and an update that installs for five minutes. */
export const unattendedWorkSteps: readonly ApiRequestStep[] = [
  get('/api/connections', { keep: { cluster: '0.id' } }),
  ...recurring('restoretest', { kind: 'restore-test', guests: { vmids: [101] } }, '0 5 1 7 *'),
  ...recurring('snapshot', { kind: 'snapshot', guests: { vmids: [110] }, 'keep-last': 7, keepDays: null }, '0 4 1 7 *'),
  { call: `POST ${at}/runs/{run}/decide`, body: { what: 'start-now' } },
  get(`${at}/runs/{run}`, { until: 'endedAt' }),
  // A test is refused around the time of a backup.
  event('backup-jobs-remove', {}),
  { call: `POST ${at}/runs/plan`, body: { runbook: 'restore-test', input: { vmid: 101 } }, until: 'steps.0' },
  ...run('tested', 'restore-test', { vmid: 101 }),
  get(`${at}/restore-tests`, { until: 'tests.0' }),
  { call: 'EVENT /guest-system', body: { vmid: 103, set: { installSeconds: 6000 } } },
  ...run('installing', 'guest-update', { vmid: 103 }, 'steps.3.endedAt'),
]

/** Finished and scheduled changes whose inputs were stored with other names up to format 0036. */
export const renamedFieldSteps: readonly ApiRequestStep[] = [
  get('/api/connections', { keep: { cluster: '0.id' } }),
  ...run('job', 'backup-job-create', { which: 'some', vmids: [113], storage: 'nas', time: '22:10', 'keep-daily': 90 }),
  ...run('job-edit', 'backup-job-edit', { id: 'backup-nas', vmids: [112, 113], 'keep-last': 80 }),
  ...schedule('later-clone', 'guest-clone', { vmid: 101, newid: 150, name: 'copy', copy: 'full', storage: 'nas' }),
  ...schedule('later-batch', 'many', {
    runs: [{ runbook: 'storage-edit', input: { storage: 'local', 'keep-last': 70 } }],
  }),
]

/** Steps that fill the data directory with runs in every state, including an interrupted one. */
export const dataFixtureSteps: readonly ApiRequestStep[] = [
  get('/api/connections', { keep: { cluster: '0.id' } }),
  get(`${at}/findings`, { until: 'rows.1', keep: { snoozed: 'rows.0.id', ignored: 'rows.1.id' } }),
  {
    call: `POST ${at}/findings/snooze`,
    body: { id: '{snoozed}', until: 4_000_000_000, reason: 'the part is ordered' },
  },
  { call: `POST ${at}/findings/on-purpose`, body: { id: '{ignored}', reason: 'it is meant so' } },
  ...run('grown', 'guest-disk-grow', { vmid: 108, disk: 'scsi0', gib: 210 }),
  ...run('snapshot', 'guest-snapshot', { vmid: 110, name: 'recorded' }),
  ...schedule('later-snapshot', 'guest-snapshot', { vmid: 110, name: 'scheduled' }),
  ...schedule('later-backup', 'guest-backup', { vmid: 110, storage: 'nas' }),
  ...run('stopping', 'guest-power', { vmid: 102, action: 'shutdown' }, null),
  { call: `POST ${at}/runs/{run}/decide`, body: { what: 'cancel' } },
  get(`${at}/runs/{run}`, { until: 'endedAt' }),
  event('guest-cleanup-wait', { vmid: 111, seconds: 3000 }),
  ...run('refused', 'guest-power', { vmid: 111, action: 'start' }),
  ...run('partly', 'many', {
    perNode: 2,
    runs: [
      { runbook: 'guest-power', input: { vmid: 111, action: 'start' } },
      { runbook: 'guest-power', input: { vmid: 112, action: 'stop' } },
    ],
  }),
  {
    call: `POST ${at}/channel/birch`,
    body: { host: '127.0.0.1', port: '{sshPort}' },
    keep: { hostKey: 'nodes.1.seenHostKey' },
  },
  { call: `POST ${at}/channel/birch/host-key`, body: { fingerprint: '{hostKey}' } },
  { call: `POST ${at}/channel/birch/prove` },
  // Without SSH access to the node, only an administrator can remove a lock.
  event('guest-set', { vmid: 107, lock: 'backup' }),
  event('guest-set', { vmid: 106, lock: 'backup' }),
  ...run('not-done', 'guest-clear-lock', { vmid: 107 }, 'pausedFor'),
  { call: `POST ${at}/runs/{run}/decide`, body: { what: 'cancel' } },
  ...run('waiting', 'guest-clear-lock', { vmid: 106 }, 'pausedFor'),
  // These runs are slow enough to be still running at the power failure.
  ...run('middle', 'guest-power', { vmid: 105, action: 'shutdown' }, null),
  ...run('growing', 'guest-disk-grow', { vmid: 101, disk: 'scsi0', gib: 64 }, null),
]
