import { archive, disk, file, stopped } from '../testing/samples.ts'
import type { Situation } from '../testing/situation.ts'
import { testCalls, testChildRuns, testSteps, testVerify, testWarnings } from '../testing/step-tables.ts'

const failed = (input: object): Situation => ({ input: { ...input }, alder: { online: false } })
const elsewhere: Situation = { ...failed({ vmid: 101, target: 'beech' }), files: [file(disk)], fast: { shared: true } }

testSteps('guest-start-elsewhere', elsewhere, [
  ['nothing is special', {}, 'move disks start'],
  ['no start is wanted', { input: { start: false } }, 'move disks'],
  ['a backup was running', { guest: { lock: 'backup' } }, 'move unlock disks start'],
  ['a migration was running', { guest: { lock: 'migrate' } }, 'move unlock end-incoming disks start'],
  ['an ISO is missing', { config: { ide2: 'local:iso/a.iso,media=cdrom' } }, 'move eject disks start'],
])

testVerify('guest-start-elsewhere', 'disks', elsewhere, [
  ['the disk is there', {}, 'succeeds'],
  ['the disk is gone', { files: [] }, 'fails'],
])

testWarnings('guest-start-elsewhere', elsewhere, [
  ['the disk is a replica of unknown age', { fast: { shared: false } }, 'elsewhere.replica-unknown'],
])

testChildRuns(
  'node-start-elsewhere',
  failed({ node: 'alder', guests: [101, 102].map((vmid) => ({ vmid, target: 'beech' })) }),
  [['one guest was stopped', { other: stopped }, ['guest-start-elsewhere vmid=101 target=beech start=true']]],
)

testCalls('guest-restore-elsewhere', failed({ vmid: 101, target: 'beech' }), [
  [
    'the old guest keeps its VMID',
    {},
    [`POST /nodes/beech/qemu vmid=102 archive=${archive}`, 'POST /nodes/beech/qemu/102/status/start'],
  ],
])

testSteps('guest-discard', failed({ vmid: 101, by: 'beech' }), [
  ['a migration was running', { guest: { lock: 'migrate' } }, 'move unlock end-incoming unprotect destroy'],
])

const mentions = (found: object): Situation => ({
  'node.references': {
    replications: [],
    storages: [],
    backups: [],
    orphans: [],
    services: [],
    rules: [],
    groups: [],
    ...found,
  },
})
const removal = 'DELETE /cluster/config/nodes/alder'

testCalls('node-remove', failed({ node: 'alder' }), [
  [
    'another node uses its storage',
    mentions({ storages: [{ id: 'tank', nodes: ['alder', 'beech'] }] }),
    [removal, 'PUT /storage/tank nodes=beech'],
  ],
  ['no other node does', mentions({ storages: [{ id: 'tank', nodes: ['alder'] }] }), [removal, 'DELETE /storage/tank']],
  ['a backup job names it', mentions({ backups: ['nightly'] }), [removal, 'PUT /cluster/backup/nightly delete=node']],
  [
    'a replica has to survive',
    mentions({ replications: ['101-0'] }),
    ['DELETE /cluster/replication/101-0 force=1', removal],
  ],
  [
    'an HA rule has a similar name too',
    mentions({ rules: [{ id: 'near', nodes: ['alder:2', 'alder2:1'] }] }),
    ['PUT /cluster/ha/rules/near type=node-affinity nodes=alder2:1', removal],
  ],
])
