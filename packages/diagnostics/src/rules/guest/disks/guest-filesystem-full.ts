import { growDisk } from '@steward/causes/repairs'
import { defineRule } from '../../../engine/define-rule.ts'
import { evidenceFrom } from '../../../engine/evidence.ts'
import { memoizeByObject } from '@steward/verdicts/memoize'
import { isMissingInput, type GuestAgentStatus, type RuleInput, type InputReading } from '../../../engine/rule-input.ts'
import { enlargeFileSystem } from '../../../helpers/enlarge-file-system.ts'
import { guestParams, guestSubject } from '../../../helpers/guests.ts'
import { gib, percentOf, roundPercent } from '../../../helpers/numbers.ts'
import { absenceAtUsage } from '../../../helpers/usage-drop.ts'

/** The lowest threshold that a user can set. Emptier file systems are filtered out once per reading of the agents. */
const minPercent = 50

const fillingOf = memoizeByObject((agents: RuleInput['agents']) =>
  [...agents.read].flatMap(([id, agent]: [string, InputReading<GuestAgentStatus>]) =>
    (agent.value.fileSystems ?? []).flatMap((system) => {
      const percent = percentOf(system.used, system.max)
      return percent !== null && percent >= minPercent ? [{ id, agent, ...system, percent }] : []
    }),
  ),
)

/** The usage of file systems inside a VM, which only its agent can report. */
export const guestFilesystemFull = defineRule({
  id: 'guest-filesystem-full',
  area: 'guest',
  severity: 'warning',
  causedBy: [],
  needs: ['guests', 'agents'],
  settings: {
    filling: { unit: 'percent', home: 90, production: 85, min: minPercent, max: 99 },
    nearlyFull: { unit: 'percent', home: 97, production: 95, min: 60, max: 100 },
  },
  fix: 'free-guest-disk',
  repairs: [enlargeFileSystem, growDisk],
  whenAbsent({ guest, params, inputs: { agents } }) {
    const agent = guest?.state === 'running' && !isMissingInput(agents) ? agents.read.get(guest.id) : undefined
    if (!agent?.value.fileSystems || agent.readAt < (guest?.startedAt ?? 0)) return 'unchecked'
    const system = agent.value.fileSystems.find(({ mount }) => mount === params?.['mount'])
    return absenceAtUsage(percentOf(system?.used, system?.max), params)
  },
  check: ({ guests, agents }, { settings }) => {
    const filling = fillingOf(agents).filter(({ percent }) => percent >= settings.filling)
    if (filling.length === 0) return []
    const byId = new Map(guests.value.map((guest) => [guest.id, guest]))
    return filling.flatMap(({ id, agent, mount, used, max, percent }) => {
      const guest = byId.get(id)
      // A reading from before the guest was stopped or rolled back says nothing about its next start.
      if (guest?.state !== 'running' || (guest.startedAt ?? 0) > agent.readAt) return []
      return [
        {
          subject: guestSubject(guest, mount),
          severity: percent >= settings.nearlyFull ? ('critical' as const) : ('warning' as const),
          ...(percent >= 100 && { impact: 'outage' as const }),
          params: { ...guestParams(guest), mount, percent: roundPercent(percent), free: gib(max - used) },
          evidence: [
            evidenceFrom(agent, `used-bytes of ${mount}`, used),
            evidenceFrom(agent, `total-bytes of ${mount}`, max),
          ],
        },
      ]
    })
  },
})
