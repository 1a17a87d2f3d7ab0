import { diagnoseGuest, openConsole } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { silentAgents } from '../../helpers/silent-agents.ts'
import { readingOf } from '../../helpers/topology.ts'

/** For a VM without a web page, its agent is the only sign that a start has ended in the firmware or boot loader. */
export const guestSilentSinceStart = defineRule({
  id: 'guest-silent-since-start',
  area: 'guest',
  severity: 'warning',
  causedBy: ['guest-config'],
  needs: ['guests', 'guestConfigs', 'agents', 'tasks', 'observed'],
  onlyInTests: 'a user has to import or break a VM first',
  fix: 'check-boot',
  repairs: [diagnoseGuest, openConsole],
  alsoRepairedBy: ['guest-repair-boot'],
  whenAbsent: ({ subject, inputs }) => (readingOf(inputs.agents, subject.id)?.answers ? 'gone' : 'obsolete'),
  check: (facts, { now }) =>
    silentAgents(facts, now).flatMap(({ isSinceStart, match }) =>
      // A page that is down has its own problem, with the cause.
      isSinceStart && facts.guests.value.find(({ id }) => id === match.subject.id)?.pageCheck?.state !== 'down'
        ? match
        : [],
    ),
})
