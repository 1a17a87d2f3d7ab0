import type { HarnessCase } from '../harness-rig.ts'

const ofGuest101 = { node: 'ash', storage: 'nas', of: 101 }

/** Snapshots, backups and clones. */
const keys = ['ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ0wqW3H8v0m5wq7lqv9m6d2sJq8yTtYd0m1rjv2yQx9']

export const copyCases: readonly HarnessCase[] = [
  { runbook: 'guest-snapshot', scenario: 'healthy', input: { vmid: 101, name: 'before-upgrade', memory: true } },
  // A snapshot that belongs to a save point.
  {
    runbook: 'guest-snapshot',
    scenario: 'home-lab',
    input: { vmid: 102, name: 'steward-20261224-184512', description: 'before the new router', within: 60 },
  },
  { runbook: 'guest-snapshot-delete', scenario: 'home-lab', input: { vmid: 110, name: 'before-update' } },
  { runbook: 'guest-rollback', scenario: 'home-lab', input: { vmid: 110, name: 'before-update' } },
  { runbook: 'guest-rollback', scenario: 'home-lab', input: { vmid: 110, name: 'before-update', start: true } },
  {
    runbook: 'backup-job-create',
    scenario: 'healthy',
    input: { which: 'some', vmids: [101], storage: 'nas', time: '02:30' },
  },
  {
    runbook: 'backup-job-edit',
    scenario: 'healthy',
    input: {
      id: 'backup-nightly',
      vmids: [101, 103],
      schedule: 'sun 01:00',
      'keep-last': 3,
      comment: 'VMs',
    },
  },
  { runbook: 'backup-job-pause', scenario: 'healthy', input: { id: 'backup-nightly' } },
  { runbook: 'backup-job-add-guest', scenario: 'home-lab', input: { id: 'backup-5f1c2a90-3d1e', vmid: 111 } },
  // With daily retention, the backups that a job deletes would depend on the date.
  { runbook: 'backup-job-run', scenario: 'first-installation', input: { id: 'backup-5f1c2a9e-77d3' } },
  { runbook: 'backup-job-remove', scenario: 'healthy', input: { id: 'backup-nightly' } },
  { runbook: 'backup-protect', scenario: 'healthy', input: {}, withBackup: ofGuest101 },
  {
    runbook: 'backup-note',
    scenario: 'healthy',
    input: { notes: 'before the upgrade\nof the database' },
    withBackup: ofGuest101,
  },
  {
    runbook: 'backup-protect-former',
    scenario: 'healthy',
    input: { vmid: 101 },
    prepare: [{ type: 'former-backup-add', storage: 'nas', vmid: 101 }],
  },
  { runbook: 'backup-delete', scenario: 'healthy', input: {}, withBackup: ofGuest101 },
  {
    runbook: 'backup-prune',
    scenario: 'healthy',
    input: { node: 'ash', storage: 'nas', vmids: [101], 'keep-last': 5, 'keep-daily': 0, 'keep-weekly': 0 },
  },
  { runbook: 'guest-backup', scenario: 'healthy', input: { vmid: 101, storage: 'nas' } },
  {
    runbook: 'guest-restore',
    scenario: 'healthy',
    input: { vmid: 101, over: false },
    withBackup: { node: 'beech', storage: 'nas' },
    refusesTwice: 'clone.taken',
  },
  {
    runbook: 'guest-restore',
    scenario: 'healthy',
    input: { vmid: 101, over: true },
    prepare: [{ type: 'guest-power-off-inside', vmid: 101 }],
    withBackup: { node: 'ash', storage: 'nas' },
  },
  {
    runbook: 'backup-restore',
    scenario: 'healthy',
    input: { vmid: 170, target: 'ash', start: true },
    withBackup: { node: 'beech', storage: 'nas', of: 101 },
    refusesTwice: 'clone.taken',
  },
  {
    runbook: 'backup-restore',
    scenario: 'healthy',
    input: { vmid: 170, target: 'ash', name: 'web-copy', storage: 'local-lvm', unique: true },
    withBackup: { node: 'beech', storage: 'nas', of: 101 },
    refusesTwice: 'clone.taken',
  },
  {
    runbook: 'guest-wanted',
    scenario: 'home-lab',
    input: {
      vmid: 140,
      name: 'web-1',
      clone: {
        template: 900,
        keys,
      },
      disks: { scsi0: { cache: 'writeback' } },
    },
    refusesTwice: 'clone.taken',
  },
  { runbook: 'guests-ssh-key', scenario: 'healthy', input: { vmids: [103, 102], keys } },
  {
    runbook: 'container-clone-keys',
    scenario: 'healthy',
    input: { node: 'ash', guests: [{ vmid: 102, name: 'pihole' }], keys },
  },
  {
    runbook: 'guest-clone',
    scenario: 'healthy',
    input: {
      vmid: 101,
      newid: 140,
      name: 'web-1',
      copy: 'full',
      storage: 'nas',
      lines: { cores: '3', memory: '2048', ciuser: 'lena', ipconfig0: 'ip=192.168.1.60/24,gw=192.168.1.1' },
      password: 'correct horse',
      gib: 64,
      start: true,
    },
    refusesTwice: 'clone.taken',
  },
]
