import type { HarnessCase } from '../harness-rig.ts'
import {
  clusterWithMember,
  clusterWithPausedJobs,
  nodeWithGuests,
  nodeWithNetwork,
  nodeWithSettings,
} from '../rebuild-worlds.ts'

const node = 'attic'
const password = 'steward-demo'
const rebuild = { runbook: 'node-rebuild', reinstalls: node, input: { node } }

export const rebuildCases: readonly HarnessCase[] = [
  { ...rebuild, scenario: 'a node with guests', world: nodeWithGuests },
  { ...rebuild, scenario: 'a node with its own network', world: nodeWithNetwork },
  { ...rebuild, scenario: 'a node with settings', world: nodeWithSettings, waitsForNodeClock: true },
  {
    ...rebuild,
    scenario: 'a cluster',
    world: clusterWithMember,
    joins: node,
    refusesTwice: 'cluster.member',
    input: { node, join: { password, clusterPassword: password } },
  },
  {
    runbook: 'jobs-resume',
    scenario: 'a cluster with paused jobs',
    world: clusterWithPausedJobs,
    input: { backups: ['nightly'], replications: ['100-0'] },
  },
]
