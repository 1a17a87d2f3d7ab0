import { freeRootSpace } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { isMissingInput } from '../../engine/rule-input.ts'
import { nodeSubject, onlineNodesOf } from '../../helpers/nodes.ts'
import { gib, percentOf, roundPercent } from '../../helpers/numbers.ts'
import { spaceFreeingRunbooks } from '../../helpers/space-runbooks.ts'
import { absenceAtUsage } from '../../helpers/usage-drop.ts'

/** A full root file system stops pmxcfs, and with it all changes and sign-ins. */
export const nodeRootFilling = defineRule({
  id: 'node-root-filling',
  area: 'node',
  severity: 'warning',
  traits: { metric: 'root' },
  causedBy: [],
  effects: { blocksIfCritical: ['installs-packages'] },
  needs: ['nodeUsage'],
  settings: {
    filling: { unit: 'percent', home: 85, production: 85, min: 50, max: 99 },
    nearlyFull: { unit: 'percent', home: 95, production: 95, min: 60, max: 100 },
  },
  confirmSec: 120,
  fix: 'free-root',
  repairs: [freeRootSpace],
  alsoRepairedBy: spaceFreeingRunbooks,
  whenAbsent({ params, inputs: { nodeUsage } }) {
    const node = isMissingInput(nodeUsage)
      ? null
      : onlineNodesOf(nodeUsage).find(({ name }) => name === params?.['node'])
    return node ? absenceAtUsage(percentOf(node.rootUsed, node.rootMax), params) : 'obsolete'
  },
  check: ({ nodeUsage }, { settings }) =>
    onlineNodesOf(nodeUsage).flatMap(({ name, rootUsed, rootMax }) => {
      const percent = percentOf(rootUsed, rootMax)
      if (percent === null || percent < settings.filling) return []
      return [
        {
          subject: nodeSubject(name, 'root'),
          severity: percent >= settings.nearlyFull ? ('critical' as const) : ('warning' as const),
          params: {
            node: name,
            percent: roundPercent(percent),
            free: gib((rootMax ?? 0) - (rootUsed ?? 0)),
            total: gib(rootMax ?? 0),
          },
          evidence: [evidenceFrom(nodeUsage, 'disk', rootUsed), evidenceFrom(nodeUsage, 'maxdisk', rootMax)],
        },
      ]
    }),
})
