import type { HarnessCase } from '../harness-rig.ts'

export const storageCases: readonly HarnessCase[] = [
  {
    runbook: 'storage-add',
    scenario: 'healthy',
    input: { type: 'nfs', storage: 'attic', server: '192.168.1.7', export: '/volume1/backup' },
  },
  {
    runbook: 'storage-add',
    scenario: 'single-node',
    input: {
      type: 'pbs',
      storage: 'attic',
      server: 'pbs.example.org',
      datastore: 'home',
      username: 'pve@pbs',
      password: 'correct horse',
      encrypt: true,
      key: '{"kdf":null,"data":"AAAA"}',
    },
  },
  {
    runbook: 'storage-edit',
    scenario: 'healthy',
    input: { storage: 'nas', 'keep-monthly': 6, nodes: ['ash', 'beech'] },
  },
  { runbook: 'storage-remove', scenario: 'small-firm', input: { storage: 'pbs' } },
  {
    runbook: 'free-space',
    scenario: 'healthy',
    input: { node: 'ash', storage: 'nas' },
    prepare: [{ type: 'storage-fill-with-file', storage: 'nas', file: 'laptop.raw', percent: 70 }],
    withProposals: /^image/,
  },
  { runbook: 'container-fsck', scenario: 'healthy', input: { vmid: 102 } },
  {
    runbook: 'thin-pool-repair',
    scenario: 'healthy',
    input: { node: 'ash', pool: 'pve/data' },
    prepare: [{ type: 'thin-pool-set', node: 'ash', damaged: true }],
  },
  {
    runbook: 'guest-grow-filesystem',
    scenario: 'healthy',
    input: { vmid: 103 },
    prepare: [{ type: 'guest-set', vmid: 103, diskUsed: 0.95 }],
    byHand: { type: 'guest-grow-partitions', vmid: 103 },
  },
]
