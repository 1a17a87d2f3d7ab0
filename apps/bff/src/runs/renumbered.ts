import type { RunRecord } from '@steward/runbooks'
import * as z from 'zod'
import type { RunStore } from '../store/runs.ts'

/** A guest that got another VMID when its node joined. Tasks and backups from before `at` (Unix seconds) have the old one. */
export type Renumbered = { node: string; from: number; to: number; at: number }

const Guest = z.object({ vmid: z.number(), guest: z.object({ vmid: z.number() }) })
const Arrival = z.object({
  joining: z.object({ name: z.string(), luggage: z.object({ passengers: z.array(Guest) }).nullable() }).nullable(),
})
const Facts = Arrival.extend({ others: z.array(Arrival) })

function renumberedBy({ facts, steps }: Pick<RunRecord, 'facts' | 'steps'>): Renumbered[] {
  const { data } = Facts.safeParse(facts)
  return (data ? [data, ...data.others] : []).flatMap(({ joining }) => {
    const at = steps.find(({ id, proven }) => proven && id === `join-${joining?.name}`)?.endedAt ?? null
    if (!joining?.luggage || at === null) return []
    return joining.luggage.passengers.flatMap(({ guest: { vmid: from }, vmid: to }) =>
      from === to ? [] : [{ node: joining.name, from, to, at }],
    )
  })
}

/** The guests of a cluster that got another VMID when their node joined. */
export const readRenumbered = async (store: Pick<RunStore, 'ofRunbooks'>, cluster: string): Promise<Renumbered[]> =>
  (await store.ofRunbooks(['cluster-join'])).flatMap((run) => (run.cluster === cluster ? renumberedBy(run) : []))
