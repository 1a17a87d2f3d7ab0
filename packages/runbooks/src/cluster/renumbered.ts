import * as z from 'zod'
import type { RunRecord } from '../engine/record.ts'
import type { RenumberedGuest } from '../server-traits.ts'

const Guest = z.object({ vmid: z.number(), guest: z.object({ vmid: z.number() }) })
const Arrival = z.object({
  joining: z.object({ name: z.string(), luggage: z.object({ passengers: z.array(Guest) }).nullable() }).nullable(),
})
const Readings = Arrival.extend({ others: z.array(Arrival) })

/** The guests that got another VMID when their node joined. */
export function renumberedByJoin({ facts: readings, steps }: RunRecord): RenumberedGuest[] {
  const { data } = Readings.safeParse(readings)
  return (data ? [data, ...data.others] : []).flatMap(({ joining }) => {
    const at = steps.find(({ id, proven }) => proven && id === `join-${joining?.name}`)?.endedAt ?? null
    if (!joining?.luggage || at === null) return []
    return joining.luggage.passengers.flatMap(({ guest: { vmid: from }, vmid: to }) => {
      const volume = steps.find(({ id }) => id === `backup-${joining.name}-${from}`)?.outputs?.['volume']
      const archive = typeof volume === 'string' ? volume : null
      return from === to ? [] : [{ node: joining.name, from, to, at, archive }]
    })
  })
}
