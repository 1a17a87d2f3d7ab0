import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { readingsOfOnlineNodes } from '../../helpers/nodes.ts'
import { joinSorted } from '../../helpers/numbers.ts'

export const nodeTimezonesDiffer = defineRule({
  id: 'node-timezones-differ',
  area: 'time',
  severity: 'notice',
  offIn: ['home'],
  needs: ['nodes', 'nodeTime'],
  lasting: true,
  fix: 'set-timezone',
  repairs: { manual: 'only the user knows which time zone is right' },
  check: ({ nodes, nodeTime }) => {
    const zones = readingsOfOnlineNodes(nodeTime, nodes).filter(({ part }) => part.value.timezone !== '')
    // "UTC" and "Etc/UTC" are the same.
    if (new Set(zones.map(({ part }) => part.value.timezone.replace(/^Etc\//, ''))).size < 2) return []
    return [
      {
        subject: { kind: 'cluster', id: 'timezones' },
        params: { zones: joinSorted(zones.map(({ node, part }) => `${node.name}: ${part.value.timezone}`)) },
        evidence: zones.map(({ node, part }) => evidenceFrom(part, `timezone of ${node.name}`, part.value.timezone)),
      },
    ]
  },
})
