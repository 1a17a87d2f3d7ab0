import { syncClock } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { nodeSubject, readingsOfOnlineNodes } from '../../helpers/nodes.ts'

/**
 * Compares each node's clock with Steward's. If several nodes agree with each other, Steward's clock is the wrong one.
 */
export const nodeClockWrong = defineRule({
  id: 'node-clock-wrong',
  area: 'time',
  severity: 'warning',
  traits: { logUnit: 'chrony' },
  causedBy: [],
  effects: { optOut: { from: 'dependents', reason: 'no change to a guest or storage fails because of it' } },
  needs: ['nodes', 'nodeTime'],
  settings: { wrong: { unit: 'seconds', home: 60, production: 60, min: 10, max: 3600 } },
  fix: 'set-clock',
  repairs: [syncClock('node')],
  check: ({ nodes, nodeTime }, { settings }) => {
    const clocks = readingsOfOnlineNodes(nodeTime, nodes)
      .map(({ node, part }) => ({ name: node.name, part, ahead: part.value.time - part.value.askedAt }))
      .filter((clock) => Number.isFinite(clock.ahead))
    const wrong = clocks.filter((clock) => Math.abs(clock.ahead) > settings.wrong)
    const [first] = wrong
    const sameSide =
      first !== undefined && wrong.every((clock) => Math.abs(clock.ahead - first.ahead) <= settings.wrong)
    if (first && sameSide && clocks.length > 1 && wrong.length === clocks.length) {
      return [
        {
          subject: { kind: 'steward', id: 'clock' },
          params: { clock: 'Steward', seconds: Math.round(Math.abs(first.ahead)) },
          evidence: wrong.map(({ name, part, ahead }) =>
            evidenceFrom(part, `clock of ${name}, seconds ahead`, Math.round(ahead)),
          ),
        },
      ]
    }
    return wrong.map(({ name, part, ahead }) => ({
      subject: nodeSubject(name, 'clock'),
      // With no other node to compare, either of the two clocks may be the wrong one.
      params: { clock: name, seconds: Math.round(Math.abs(ahead)), ...(clocks.length === 1 && { context: 'either' }) },
      evidence: [evidenceFrom(part, 'time', part.value.time), evidenceFrom(part, 'asked at', part.value.askedAt)],
      explains: [{ kind: 'cluster' as const, id: 'clocks' }],
    }))
  },
})
