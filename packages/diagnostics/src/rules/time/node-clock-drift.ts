import { syncClock } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { readingsOfOnlineNodes } from '../../helpers/nodes.ts'

/**
 * Nodes are polled one after another, so each node's time is first compared with Steward's clock at that moment, and
 * then with the other nodes.
 */
export const nodeClockDrift = defineRule({
  id: 'node-clock-drift',
  area: 'time',
  severity: 'warning',
  traits: { logUnit: 'chrony' },
  causedBy: [],
  needs: ['nodes', 'nodeTime'],
  settings: { apart: { unit: 'seconds', home: 5, production: 5, min: 2, max: 120 } },
  fix: 'set-clock',
  repairs: [syncClock('furthest')],
  check: ({ nodes, nodeTime }, { settings }) => {
    const clocks = readingsOfOnlineNodes(nodeTime, nodes)
      .map(({ node, part }) => ({ name: node.name, part, ahead: part.value.time - part.value.askedAt }))
      .filter((clock) => Number.isFinite(clock.ahead))
      .toSorted((a, b) => a.ahead - b.ahead)
    const [slowest] = clocks
    const fastest = clocks.at(-1)
    if (!slowest || !fastest || fastest.ahead - slowest.ahead <= settings.apart) return []
    const furthest = (Math.abs(slowest.ahead) > Math.abs(fastest.ahead) ? slowest : fastest).name
    return [
      {
        subject: { kind: 'cluster', id: 'clocks' },
        params: {
          slow: slowest.name,
          fast: fastest.name,
          furthest,
          seconds: Math.round(fastest.ahead - slowest.ahead),
        },
        evidence: clocks.map(({ name, part, ahead }) =>
          evidenceFrom(part, `clock of ${name} against Steward's, seconds`, Math.round(ahead)),
        ),
      },
    ]
  },
})
