import type { Situation } from '../../testing/situation.ts'

/** VM 101 on alder and VM 102 on beech, both under HA and on shared storage. */
export const twoGuests: Situation = {
  other: { node: 'beech' },
  config: { scsi0: 'nas:101/vm-101-disk-0.qcow2,size=8G' },
  'GET /cluster/ha/resources': [
    { sid: 'vm:101', state: 'started' },
    { sid: 'vm:102', state: 'started' },
  ],
}

export const onNodes = (nodes: string, more: object = {}): object => ({
  rule: 'home',
  type: 'node-affinity',
  resources: 'vm:101',
  nodes,
  ...more,
})
export const apart = { rule: 'spread', type: 'resource-affinity', affinity: 'negative', resources: 'vm:101,vm:102' }
export const together = { ...apart, rule: 'pair', affinity: 'positive' }
export const withRules = (...rules: object[]): Situation => ({ 'GET /cluster/ha/rules': rules })

export const inGroup = (group: object): Situation => ({
  'GET /cluster/ha/groups': [{ group: 'main', ...group }],
  'GET /cluster/ha/resources': [{ sid: 'vm:101', group: 'main' }],
})

export const disarmed: Situation = {
  'GET /cluster/ha/status/current': [{ type: 'fencing', 'armed-state': 'disarmed', resource_mode: 'freeze' }],
}
