import type { TranslatableMessage } from '@steward/contracts'
import * as z from 'zod'
import { block, defineRunbook, noImpact, inform } from '../define-runbook.ts'
import { Vmid } from '../form/fields.ts'
import type { GuestNow, PveReader } from '../pve-reader.ts'
import { PveUnreachable, ReadRefused } from '../reader/errors.ts'
import { checkEachGuest, skippedGuestChecks, skippedGuestsOf, type SkippedGuest } from '../save-point/each-guest.ts'
import { say } from '../say.ts'
import { execPrivilege } from '../shared/guest/vm-privileges.ts'
import { execPermissions } from './access.ts'
import { listApplications, reviewUpdates } from './applications/listing.ts'
import { createCheckQueue } from './check-queue.ts'
import { countUpdates, resolveIfRepaired } from './count.ts'
import { lastInstalling } from './report.ts'
import { isWaitingAgain } from './review.ts'

export const GuestList = z.array(Vmid).min(1).max(1000)
const Input = z.object({ vmids: GuestList, by: z.literal('schedule').optional() })
type Readings = { guests: readonly Pick<GuestNow, 'vmid' | 'kind' | 'name'>[]; leftOut: readonly SkippedGuest[] }

const hashOf = (vmids: readonly number[]): number => vmids.reduce((hash, vmid) => (hash * 1009 + vmid) % 2 ** 31, 0)

/** Schedules for different guests run side by side. */
export const subjectOfList = (
  runbook: string,
  { vmids, by }: { vmids: readonly number[]; by?: string | undefined },
): { kind: 'bulk'; id: string } => ({ kind: 'bulk', id: by === 'schedule' ? `${runbook}-${hashOf(vmids)}` : runbook })

/** Checks guests for newer packages and images, one after another. It installs nothing, and starts no guest. */
export const guestUpdateCheck = defineRunbook<z.infer<typeof Input>, Readings>({
  id: 'guest-update-check',
  input: Input,
  traits: { hasStepPerGuest: true },
  subject: (input) => subjectOfList('guest-update-check', input),
  async read({ vmids }, pve) {
    const judged = await checkEachGuest(vmids, pve, async (vmid) => {
      const guest = await pve.guest.find(vmid)
      const stored = (await pve.guestUpdate.stored(vmid)) ?? (await pve.applications.stored(vmid))
      const isForbidden = guest?.kind === 'lxc' && !pve.guestUpdate.mayEnterContainers
      const says = say(guest ? (isForbidden ? 'guest-update.root-only' : 'guest-update.off') : 'check.guest-missing')
      return {
        found: guest && { vmid, kind: guest.kind, name: guest.name },
        checks: guest && stored && !isForbidden ? [] : [block('settings', says)],
      }
    })
    return {
      guests: judged.flatMap(({ found, reasons }) => (found && reasons.length === 0 ? [found] : [])),
      leftOut: skippedGuestsOf(judged),
    }
  },
  title: ({ vmids }, { guests = [] }: Partial<Readings>) =>
    say('guest-update.title-check', {
      count: guests.length || vmids.length,
      name: guests[0]?.name ?? vmids.join(', '),
    }),
  checks: (_, { guests, leftOut }) => [
    guests.length > 0 ? inform('guests', say('guest-update.check-only')) : block('guests', say('many.none-can')),
    ...skippedGuestChecks(leftOut),
  ],
  steps({ by }, { guests }) {
    const check = (vmid: number, pve: PveReader) =>
      checkGuest(vmid, pve).catch((error: unknown) => whenOutOfReach(vmid, error, pve))
    const waitingFor = createCheckQueue(
      guests.map(({ vmid }) => vmid),
      check,
    )
    return guests.map(({ vmid, name }) => ({
      id: String(vmid),
      title: say('guest-update.title-check', { count: 1, name }),
      act: null,
      ...(by === 'schedule' ? waitingFor(vmid) : { verify: (pve: PveReader) => check(vmid, pve), waitSec: 0 }),
      optional: true,
      undo: 'nothing-to-undo',
    }))
  },
  impact: () => noImpact,
  permissions: [execPrivilege, (_, { guests }) => guests.flatMap(execPermissions)],
})

async function checkGuest(vmid: number, pve: PveReader): Promise<TranslatableMessage | null> {
  // A refresh in the middle would change the list that the update is about to install.
  if (pve.guestUpdate.isUpdating(vmid)) return say('guest-update.is-updating')
  const guest = await pve.guest.find(vmid)
  if (!guest) return say('power.gone')
  const ofPackages = (await pve.guestUpdate.stored(vmid)) && (await checkPackages(guest, pve))
  const ofApplications = (await pve.applications.stored(vmid)) && (await checkApplications(guest, pve))
  return ofPackages ?? ofApplications
}

async function checkApplications(guest: GuestNow, pve: PveReader): Promise<TranslatableMessage | null> {
  const found = await listApplications(guest, pve, { asksRegistries: true })
  if ('obstacle' in found) return found.obstacle
  await reviewUpdates(guest, found.listing, pve)
  return null
}

async function checkPackages(guest: GuestNow, pve: PveReader): Promise<TranslatableMessage | null> {
  const found = await countUpdates(guest, pve)
  if ('obstacle' in found) return found.obstacle
  const last = lastInstalling(await pve.guestUpdate.reports(guest.vmid))
  if (last && !last.wasReverted && isWaitingAgain(last, found.count.packages))
    await pve.guestUpdate.saveReport(guest.vmid, { ...last, wasReverted: true })
  await resolveIfRepaired(guest, found.count.packages.length, pve)
  return null
}

/** One node that has gone away must not hold up the guests of the others. */
async function whenOutOfReach(vmid: number, error: unknown, pve: PveReader): Promise<TranslatableMessage> {
  if (!(error instanceof ReadRefused || (error instanceof PveUnreachable && error.node !== null))) throw error
  const obstacle = say('guest-update.count-unreadable', { context: 'words', words: error.message })
  await pve.guestUpdate.saveCheck(vmid, { count: (await pve.guestUpdate.stored(vmid))?.count ?? null, obstacle })
  await pve.applications.saveListing(vmid, {
    listing: (await pve.applications.stored(vmid))?.listing ?? null,
    obstacle,
  })
  return obstacle
}
