import { page, plan, valueOf } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { readingsOfOnlineNodes } from '../../helpers/nodes.ts'
import { joinSorted } from '../../helpers/numbers.ts'

export const nodeTimezonesDiffer = defineRule({
  id: 'node-timezones-differ',
  area: 'time',
  severity: 'notice',
  causedBy: [],
  offIn: ['home'],
  needs: ['nodes', 'nodeTime'],
  lasting: true,
  fix: 'set-timezone',
  repairs: [
    plan('match-time-zone', 'node-time-zone', (context) => ({
      node: valueOf(context, 'outlier'),
      timezone: valueOf(context, 'usual'),
    })),
    page('choose-time-zone', 'nodes/{{outlier}}/system', 'node-time-zone'),
  ],
  check: ({ nodes, nodeTime }) => {
    const zones = readingsOfOnlineNodes(nodeTime, nodes).filter(({ part }) => part.value.timezone !== '')
    // "UTC" and "Etc/UTC" are the same.
    const byZone = Map.groupBy(zones, ({ part }) => part.value.timezone.replace(/^Etc\//, ''))
    const [usual, outlier] = [...byZone.values()].toSorted((a, b) => b.length - a.length).map(([first]) => first)
    if (!usual || !outlier) return []
    return [
      {
        subject: { kind: 'cluster', id: 'timezones' },
        params: {
          usual: usual.part.value.timezone,
          outlier: outlier.node.name,
          zones: joinSorted(zones.map(({ node, part }) => `${node.name}: ${part.value.timezone}`)),
        },
        evidence: zones.map(({ node, part }) => evidenceFrom(part, `timezone of ${node.name}`, part.value.timezone)),
      },
    ]
  },
})
