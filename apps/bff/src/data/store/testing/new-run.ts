import type { RunRecord } from '@steward/runbooks'
import type { NewRun } from '../tables/runs.ts'

let keys = 0
export const newRun = (vmid: number, more: Partial<RunRecord> = {}): NewRun => ({
  record: {
    cluster: 'cluster',
    runbook: 'guest-power',
    input: { vmid, action: 'stop' },
    facts: null,
    user: 'lena@pve',
    actor: { kind: 'user' },
    readingsVersion: 1,
    elsewhere: {},
    viaSsh: [],
    address: '127.0.0.1',
    key: `key-${(keys += 1)}`,
    state: 'running',
    pausedFor: null,
    problem: null,
    cancelling: false,
    undoing: false,
    startedAt: 1,
    endedAt: null,
    parent: null,
    steps: [],
    ...more,
  },
  plan: {
    title: { key: 'power.title-stop' },
    subject: { kind: 'guest', id: String(vmid) },
    checks: [],
    impact: { downtime: 'off', data: 'none', says: null },
  },
})
