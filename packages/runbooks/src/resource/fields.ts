import type { TranslatableMessage } from '@steward/contracts'
import { suggestCalendarEvent } from '@steward/pve-format'
import type { FieldOptions } from '../form/field-types.ts'
import { text } from '../form/fields.ts'
import { say } from '../say.ts'

export const comment = (options: Parameters<typeof text>[0] = {}) =>
  text({ label: 'resource.comment', min: 1, max: 200, pattern: /^\P{Cc}+$/u, ...options })

const day = '(mon|tue|wed|thu|fri|sat|sun)'
const days = String.raw`${day}(\.\.${day})?(,${day}(\.\.${day})?)*`
const hour = String.raw`([01]?\d|2[0-3])`
const hours = String.raw`(\*(/([1-9]|1\d|2[0-3]))?|${hour}(,${hour})*)`
const everyMinutes = String.raw`\*/([1-9]|[1-5]\d)`

/** The common values of a job's `schedule`. A number alone is left out: PVE reads it as a minute, users as an hour. */
export const calendarEvent = (options: FieldOptions) =>
  text({
    help: 'replication.schedule-help',
    max: 128,
    pattern: new RegExp(String.raw`^(hourly|daily|(${days} )?(${everyMinutes}|${hours}:[0-5]\d))$`),
    rule: say('replication.schedule-rule'),
    expand(value) {
      // Only what PVE cannot read: its `weekly` is another day than that of cron.
      const schedule = /^@|[a-z]-[a-z]|^(\S+ ){4}/i.test(value) ? suggestCalendarEvent(value) : null
      return schedule === null ? null : { schedule }
    },
    ...options,
  })

export function describeCalendarEvent(schedule: string): TranslatableMessage {
  const minutes = /^\*\/(\d\d?)$/.exec(schedule)?.[1]
  return minutes ? say('resource.every', { count: Number(minutes) }) : say('resource.at', { schedule })
}
