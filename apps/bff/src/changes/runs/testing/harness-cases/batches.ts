import type { RunbookId } from '@steward/contracts'
import type { HarnessCase } from '../harness-rig.ts'
import { nodeCases } from './nodes.ts'

/** `children`: the runbook of each child run, in their order. */
export type BatchCase = HarnessCase & { children: readonly RunbookId[] }

const savePoint = { name: 'steward-20261224-184512', vmids: [101] }
const withSavePoint = {
  scenario: 'healthy',
  input: savePoint,
  prepare: [
    {
      type: 'snapshot-add',
      vmid: 101,
      name: savePoint.name,
      description: 'before the new router (Steward save point, kept)',
    },
  ],
}
const { bySsh, prints } = nodeCases.find(({ runbook }) => runbook === 'node-update') ?? {}
const nodeUpdate = { scenario: 'maintenance', ...(bySsh && prints && { bySsh, prints }) }
const shutdown = { vmid: 101, action: 'shutdown' }

export const batchCases: readonly BatchCase[] = [
  {
    runbook: 'many',
    scenario: 'healthy',
    input: { runs: [{ runbook: 'guest-power', input: shutdown }] },
    children: ['guest-power'],
  },
  {
    runbook: 'prepared-change',
    scenario: 'healthy',
    input: { first: 'shutdown', runbook: 'guest-delete', input: { vmid: 102 } },
    children: ['guest-power', 'guest-delete'],
  },
  {
    runbook: 'guest-clones',
    scenario: 'home-lab',
    input: {
      vmid: 900,
      name: 'web',
      count: 2,
      keys: ['ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ0wqW3H8v0m5wq7lqv9m6d2sJq8yTtYd0m1rjv2yQx9'],
    },
    children: ['guest-clone', 'guest-clone'],
  },
  {
    runbook: 'guests-wanted',
    scenario: 'healthy',
    input: { guests: { 101: { cores: 3 }, 103: { cores: 3 } } },
    children: ['guest-wanted', 'guest-wanted'],
  },
  { runbook: 'guests-update', scenario: 'home-lab', input: { vmids: [105] }, children: ['guest-update'] },
  {
    runbook: 'save-point',
    scenario: 'home-lab',
    input: { label: 'before the new router', vmids: [101, 102] },
    children: ['guest-snapshot', 'guest-snapshot'],
  },
  { ...withSavePoint, runbook: 'save-point-return', children: ['guest-rollback'] },
  {
    ...withSavePoint,
    runbook: 'save-point-remove',
    input: { ...savePoint, evenIfKept: true },
    children: ['guest-snapshot-delete'],
  },
  {
    runbook: 'node-empty',
    scenario: 'healthy',
    input: { node: 'beech' },
    children: ['guest-migrate', 'guest-migrate'],
  },
  {
    runbook: 'node-refill',
    scenario: 'healthy',
    input: { node: 'beech', vmids: [102], ha: false },
    children: ['guest-migrate'],
  },
  {
    runbook: 'node-retire',
    scenario: 'healthy',
    input: { node: 'chestnut' },
    children: ['guest-migrate', 'node-power'],
  },
  {
    runbook: 'node-start-elsewhere',
    scenario: 'healthy',
    prepare: [{ type: 'node-power-off', node: 'beech' }],
    input: { node: 'beech', guests: [{ vmid: 103, target: 'ash' }] },
    children: ['guest-start-elsewhere'],
  },
  { runbook: 'cluster-wake', scenario: 'two-nodes-one-down', input: { nodes: ['south'] }, children: ['node-wake'] },
  { ...nodeUpdate, runbook: 'cluster-update', input: { nodes: ['hazel'] }, children: ['node-update'] },
  {
    ...nodeUpdate,
    runbook: 'nodes-and-guests-update',
    input: { nodes: ['hazel'], vmids: [105] },
    children: ['node-update', 'guest-update'],
  },
]
