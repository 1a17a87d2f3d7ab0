import type { RunCheck } from '@steward/contracts'
import { normalizeAddress } from '@steward/pve-format'
import type * as z from 'zod'
import { block, defineRunbook, listChecks, noImpact, inform, warn } from '../define-runbook.ts'
import { vmidReferenceChecks } from '../guest/clone/vmid-references.ts'
import { vmidLocks } from '../guest/clone/vmid.ts'
import { staticAddressesIn } from '../guest/config/config.ts'
import type { VmidReferences } from '../pve-reader.ts'
import { say } from '../say.ts'
import { cachedReader } from './cached-reader.ts'
import type { Creation } from './creation.ts'
import { readDesiredGuest, type DesiredGuestReadings } from './guest.ts'
import { detachedDisksOf, differsFromDesiredState, upgradeDesiredState } from './settings.ts'
import { DesiredGuestsInput } from './schema.ts'

type Input = z.output<typeof DesiredGuestsInput>
type Readings = {
  different: readonly { vmid: number; found: DesiredGuestReadings }[]
  count: number
  references?: VmidReferences
}

/** Creates and changes several guests to match one document. Those that already match are not touched. */
export const guestsDesiredState = defineRunbook<Input, Readings>({
  id: 'guests-wanted',
  input: DesiredGuestsInput,
  subject: () => ({ kind: 'bulk', id: 'wanted' }),
  async read({ guests }, pve) {
    // Finding what refers to a VMID lists every storage, so it is done once for all new guests.
    const vmidReferences = async () => ({ found: [], isComplete: true })
    const reader = cachedReader({ ...pve, cluster: { ...pve.cluster, vmidReferences } })
    const read = await inTurn(Object.entries(guests), async ([vmid, wanted]) => ({
      vmid: Number(vmid),
      found: await readDesiredGuest({ ...wanted, vmid: Number(vmid) }, reader),
    }))
    const newVmids = read.flatMap(({ vmid, found: { creation } }) => (creation && !creation.vmid?.owner ? vmid : []))
    return {
      different: read.filter(({ found }) => !found.guest || found.creation || differsFromDesiredState(found)),
      count: read.length,
      ...(newVmids.length > 0 && { references: await pve.cluster.vmidReferences(newVmids) }),
    }
  },
  stored: {
    version: 2,
    upgrade: (old: Readings) => ({
      ...old,
      different: old.different.map((entry) => ({ ...entry, found: upgradeDesiredState(entry.found) })),
    }),
  },
  title: ({ guests }, { different }) => say('wanted.title-many', { count: (different ?? Object.keys(guests)).length }),
  checks(_, readings) {
    const { different, count } = readings
    if (different.length === 0) return [block('same', say('wanted.same-many', { count }))]
    return listChecks(
      count > different.length && inform('same', say('wanted.left', { count: count - different.length })),
      conflictChecks(readings),
      referenceChecks(readings),
    )
  },
  locks: (_, readings) => creationsIn(readings).flatMap(({ input }) => vmidLocks(input.newid)),
  // Each child run only checks the space for its own copy.
  effects(_, readings) {
    const creations = creationsIn(readings)
    return creations.length > 1
      ? creations.flatMap(({ effects }) => effects.filter(({ kind }) => kind === 'takes-space'))
      : []
  },
  steps: () => [],
  batch: ({ guests }, readings) => ({
    runs: readings.different.map(({ vmid, found }) => ({
      runbook: 'guest-wanted',
      // A child run is planned again at its start, when the guest may have a disk that nobody agreed to detach.
      input: { ...guests[String(vmid)], vmid, mayDetach: detachedDisksOf(found).toSorted() },
      ...(found.creation && { lanes: [`source/${found.creation.template.vmid}`] }),
    })),
    // PVE locks a container while it is cloned.
    atOnce: creationsIn(readings).some(({ template }) => template.kind === 'lxc') ? 1 : 2,
  }),
  impact: () => noImpact,
  permissions: [{ privilege: 'VM.Config' }],
})

const creationsIn = ({ different }: Readings): Creation[] => different.flatMap(({ found }) => found.creation ?? [])

function referenceChecks(readings: Readings): RunCheck[] {
  const { found = [], isComplete = true } = readings.references ?? {}
  return creationsIn(readings).flatMap(({ input, template }) =>
    vmidReferenceChecks({ found: found.filter(({ vmid }) => vmid === input.newid), isComplete }, template.kind),
  )
}

const firstDuplicate = <Item>(items: readonly Item[]): Item | undefined =>
  items.find((item, index) => items.indexOf(item) < index)

/** Conflicts between the guests of a document, which no child run can see. */
function conflictChecks(readings: Readings): RunCheck[] {
  const addresses = readings.different.flatMap(({ found }) =>
    found.creation ? staticAddressesIn(found.wanted).map(normalizeAddress) : [],
  )
  const address = firstDuplicate(addresses)
  const name = firstDuplicate(creationsIn(readings).map(({ input }) => input.name.toLowerCase()))
  const changed = creationsIn(readings).find(({ template }) =>
    readings.different.some(({ vmid }) => vmid === template.vmid),
  )
  return listChecks(
    typeof address === 'string' && block('address', say('wanted.address-twice', { address })),
    name && warn('name', say('wanted.name-twice', { name })),
    changed !== undefined && block('template', say('wanted.template-changes', { name: changed.template.name })),
  )
}

/** One after another, because each sends several requests to its node. */
async function inTurn<Item, Result>(items: readonly Item[], work: (item: Item) => Promise<Result>): Promise<Result[]> {
  const done: Result[] = []
  for (const item of items) done.push(await work(item))
  return done
}
