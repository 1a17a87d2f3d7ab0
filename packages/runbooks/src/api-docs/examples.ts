import type { RunbookId } from '@steward/contracts'

/** Inputs for the common runbooks. A test plans each of them in the demo's scenario `healthy`. */
export const inputExamples: Partial<Record<RunbookId, Readonly<Record<string, unknown>>>> = {
  'backup-job-create': {
    which: 'some',
    vmids: [101],
    storage: 'nas',
    time: '02:30',
    'keep-daily': 7,
    'keep-weekly': 4,
  },
  'backup-prune': {
    storage: 'nas',
    node: 'ash',
    which: 'some',
    vmids: [101],
    'keep-last': 2,
    'keep-daily': 0,
    'keep-weekly': 0,
  },
  'guest-backup': { vmid: 101, storage: 'nas' },
  'guest-clone': { vmid: 101, newid: 140, name: 'web-1', copy: 'full', storage: 'nas' },
  'guest-clones': { vmid: 101, name: 'web-#', count: 3, copy: 'full', storage: 'nas', memory: 2048, start: false },
  'guest-config': { vmid: 101, cores: 2, memory: 3072, tags: ['web'] },
  'guest-delete': { vmid: 101, stop: true },
  'guest-disk-add': { vmid: 101, storage: 'nas', gib: 16 },
  'guest-disk-grow': { vmid: 101, disk: 'scsi0', gib: 80 },
  'guest-migrate': { vmid: 101, target: 'beech' },
  'guest-power': { vmid: 101, action: 'shutdown' },
  'guest-snapshot': { vmid: 101, name: 'before-upgrade' },
  'guests-wanted': { guests: { 101: { cores: 2, memory: '3G' } } },
  many: { runs: [101, 102].map((vmid) => ({ runbook: 'guest-power', input: { vmid, action: 'reboot' } })) },
  'save-point': { label: 'Before the upgrade', vmids: [101, 102], keepDays: 3 },
  'storage-edit': { storage: 'nas', 'keep-daily': 14, 'keep-monthly': 6 },
  'vm-create': { node: 'ash', from: 'nothing', name: 'test', memory: 2048, storage: 'nas', gib: 32, bridge: 'vmbr0' },
}
