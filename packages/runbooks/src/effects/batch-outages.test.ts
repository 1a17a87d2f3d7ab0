import { expect, test } from 'vitest'
import { readerFor, type Situation } from '../testing/situation.ts'
import { checkOutages, outagesOf } from './batch-outages.ts'

/** From a text such as "reboot alder 1", which ends with the stage. */
function childOf(text: string) {
  const [command, id = '', stage] = text.split(' ')
  const kind = command === 'reload' ? ('risks-vote' as const) : ('stops-node' as const)
  return { child: { stage: stage ? Number(stage) : undefined }, plan: { input: { command }, effects: [{ kind, id }] } }
}

const both = 'safety.batch-loses-quorum ha-reset:alder ha-reset:beech'
const second = 'safety.batch-loses-quorum ha-reset:beech'
const spare: Situation = { 'safety.votes': { present: 5, needed: 3, ofNode: {} } }
const cephOn = (...hosts: string[]): Situation => ({
  ...spare,
  'safety.ceph': { osds: [], monitors: [], hosts, degraded: 0, noout: false },
})

test.each<[string, number, string, Situation]>([
  ['shutdown alder, shutdown beech', 4, both, {}],
  ['shutdown alder, shutdown beech, shutdown cedar', 4, both, {}],
  ['shutdown alder, shutdown beech', 4, 'safety.batch-loses-quorum', { 'safety.ha': { resources: [], watched: [] } }],
  ['shutdown alder, shutdown beech', 4, '', spare],
  ['shutdown alder, reboot beech', 1, second, {}],
  ['reboot beech 2, shutdown alder 1', 4, second, {}],
  ['reboot alder, shutdown beech', 1, '', {}],
  ['reboot alder, reboot beech', 2, both, {}],
  ['reboot alder 1, reboot beech 2', 4, '', {}],
  ['reboot alder 1, reboot beech', 4, both, {}],
  ['reboot alder, reboot beech, reboot cedar', 2, '', spare],
  ['reload alder, reload beech', 4, both, {}],
  ['reload alder, reload beech', 4, '', { alder: { online: false } }],
  ['reboot alder, reboot beech', 4, 'safety.ceph-unknown', cephOn('alder', 'beech')],
  ['reboot alder, reboot beech', 4, '', cephOn('alder', 'cedar')],
])('%s, %i at a time: "%s"', async (runs, atOnce, expected, situation) => {
  const pve = readerFor({ 'safety.ha': { resources: [], watched: ['cedar'] }, ...situation })
  const checks = await checkOutages(outagesOf(runs.split(', ').map(childOf)), pve, { atOnce })
  expect(checks.map(({ level, overrideKey, says }) => (level === 'block' ? overrideKey : says.key)).join(' ')).toBe(
    expected,
  )
})
