import { showNodeLoad } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { nodeSubject, onlineNodesOf } from '../../helpers/nodes.ts'

export const nodeCoresOvercommitted = defineRule({
  id: 'node-cores-overcommitted',
  area: 'node',
  severity: 'notice',
  causedBy: ['guest-cpu'],
  // At home, guests are idle most of the day, so a high ratio is fine.
  offIn: ['home'],
  needs: ['nodes', 'guests'],
  settings: { perCore: { unit: 'ratio', home: 8, production: 4, min: 1, max: 32 } },
  confirmSec: 120,
  fix: 'relieve-cpu',
  repairs: [showNodeLoad],
  check: ({ nodes, guests }, { settings }) =>
    onlineNodesOf(nodes).flatMap(({ name, cpuMax }) => {
      const here = guests.value.filter((guest) => guest.node === name && guest.state === 'running')
      const cores = here.reduce((sum, guest) => sum + (guest.cpuMax ?? 0), 0)
      if (cpuMax === null || cpuMax <= 0 || cores / cpuMax <= settings.perCore) return []
      return [
        {
          subject: nodeSubject(name, 'cores-promised'),
          params: { node: name, cores, real: cpuMax, ratio: Math.round((cores / cpuMax) * 10) / 10 },
          evidence: [
            evidenceFrom(nodes, 'maxcpu', cpuMax),
            evidenceFrom(guests, 'cores of the guests that run', cores),
          ],
        },
      ]
    }),
})
