import { raiseMemory, editHardware, startGuest, when } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { isMissingInput, type JournalEvent, type RuleInputs } from '../../engine/rule-input.ts'
import { guestParams, guestSubject } from '../../helpers/guests.ts'
import { journalMatch, journalRule } from '../../helpers/journal.ts'

/** Whether the container's limit was raised after the kill. */
const isRepaired = ({ cause, values, at }: JournalEvent, observed: RuleInputs['observed']): boolean =>
  cause === 'oom-container' &&
  !isMissingInput(observed) &&
  (observed.value.stateSince.get(`${values['vmid']}:memory-raised`) ?? 0) > at

/** The kernel has killed a VM, or a process of a container. PVE records neither. */
export const guestOutOfMemory = defineRule({
  ...journalRule,
  id: 'guest-out-of-memory',
  area: 'power',
  causedBy: ['guest-memory'],
  effects: { optOut: { from: 'all', reason: 'plans check the free memory themselves' } },
  needs: ['nodeJournals', 'guests'],
  wants: ['observed'],
  whenAbsent: ({ guest, params }) =>
    (guest?.memoryMax ?? 0) > Number(params?.['limitMib']) * 1024 ** 2 ? 'repaired' : 'obsolete',
  repairs: [raiseMemory, editHardware, when(({ values }) => values['state'] === 'stopped', startGuest)],
  check: ({ nodeJournals, guests, observed }) =>
    [...nodeJournals.read].flatMap(([node, journal]) => {
      const kills = ['oom-container', 'oom-node', 'oom-vm'].flatMap((cause) =>
        journal.value.events.filter((event) => event.cause === cause && !isRepaired(event, observed)),
      )
      return [...Map.groupBy(kills, ({ values }) => String(values['vmid']))].flatMap(([id, events]) => {
        const guest = guests.value.find((row) => row.id === id && row.node === node)
        if (!guest) return []
        return journalMatch(events, { node, journal, vmid: guest.vmid }).map((match) => ({
          ...match,
          subject: guestSubject(guest, 'memory'),
          params: {
            ...guestParams(guest),
            state: guest.state,
            ...(guest.kind === 'lxc' && { context: 'container' }),
            // More memory for the guest does not help if the node has run out.
            ...(events[0]?.cause === 'oom-container' && { limitMib: Math.round((guest.memoryMax ?? 0) / 1024 ** 2) }),
          },
          // A guest that went down later did so for another reason.
          includes:
            guest.state === 'stopped' && Math.abs((guest.downSince ?? 0) - (match.began ?? 0)) < 300
              ? [`guest-down-unexpectedly:guest/${id}`]
              : [],
        }))
      })
    }),
})
