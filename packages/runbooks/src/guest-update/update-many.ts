import { updateTimeline, type RunCheck } from '@steward/contracts'
import * as z from 'zod'
import { block, defineRunbook, listChecks, inform, ok, vmidsOf, type ChildRun } from '../define-runbook.ts'
import { makePlan } from '../engine/plan.ts'
import { Vmid } from '../form/fields.ts'
import { joinGuestNames } from '../shared/guest/read-guest.ts'
import type { PveReader } from '../pve-reader.ts'
import { checkEachGuest, skippedGuestChecks, skippedGuestsOf, type SkippedGuest } from '../save-point/each-guest.ts'
import { say, type RunMessageKey } from '../say.ts'
import { upgradeWithDefaults } from '../stored-readings.ts'
import { applicationBatchChecks, readApplications, type QueuedApplications } from './applications/batch.ts'
import { ProjectName } from './applications/readings.ts'
import { subjectOfList } from './check-for-updates.ts'
import { compareUpdateOrder, estimateUpdate, updatesAtOnce, type QueuedGuest } from './order.ts'
import { breakageKeys } from './report.ts'
import { guestUpdate } from './update.ts'

const Named = z.object({ vmid: Vmid, name: ProjectName })
export const selectionFields = {
  vmids: z.array(Vmid).max(1000),
  applications: z.array(Named).max(1000).optional(),
}
export const hasSelection = ({ vmids, applications = [] }: Pick<Input, 'vmids' | 'applications'>): boolean =>
  vmids.length + applications.length > 0
export const noSelection = { path: ['vmids'], message: 'Name at least one guest or application.' }

const Fields = z.object({ ...selectionFields, by: z.enum(['batch', 'schedule']).default('batch') })
const Input = Fields.refine(hasSelection, noSelection)
type Input = z.infer<typeof Fields>
type Queued = QueuedGuest & { name: string; totalSec: number; downSec: number; rollsBack: boolean; isBackedUp: boolean }
type Readings = { guests: readonly Queued[]; leftOut: readonly SkippedGuest[] } & QueuedApplications

const maxBroken = 2

const isAlone = ({ isCritical, isOwn }: QueuedGuest): boolean => isCritical || isOwn

/** Updates several guests and applications, a few at a time. Those that cannot be updated now are named and left out. */
export const guestsUpdate = defineRunbook<Input, Readings>({
  id: 'guests-update',
  input: Input,
  subject: (input) =>
    subjectOfList('guests-update', {
      ...input,
      vmids: [...input.vmids, ...(input.applications ?? []).map(({ vmid }) => vmid + 1e9)],
    }),
  stored: upgradeWithDefaults<Readings>(2, { applications: [], skippedApplications: [] }),
  async read({ vmids, applications = [], by }, pve) {
    const judged = await checkEachGuest(vmids, pve, (vmid) => readGuest({ vmid, by }, pve))
    return {
      guests: judged
        .flatMap(({ found, reasons }) => (found && reasons.length === 0 ? [found] : []))
        .toSorted(compareUpdateOrder),
      leftOut: skippedGuestsOf(judged),
      ...(await readApplications(applications, by, pve)),
    }
  },
  title({ vmids, applications: wanted = [] }, { guests = [], applications = [] }: Partial<Readings>) {
    const [first] = applications.length > 0 ? applications : wanted
    if (!first)
      return say('guest-update.title-many', {
        count: guests.length || vmids.length,
        name: guests[0]?.name ?? vmids.join(', '),
      })
    return vmids.length > 0
      ? say('application.title-with-guests')
      : say('application.title-many', { count: applications.length || wanted.length, name: first.name })
  },
  checks: (_, readings) =>
    listChecks(
      readings.guests.length > 0 && [...orderChecks(readings.guests), ...recoveryChecks(readings.guests)],
      readings.guests.length + readings.applications.length === 0 && block('guests', say('many.none-can')),
      skippedGuestChecks(readings.leftOut),
      applicationBatchChecks(readings),
    ),
  steps: () => [],
  batch({ by }, { guests, applications }) {
    const lanes = ['guest-updates']
    const ofGuest = (guest: Queued): ChildRun => ({
      runbook: 'guest-update',
      input: { vmid: guest.vmid, by },
      lanes,
      ...(isAlone(guest) && { alone: true }),
    })
    return {
      atOnce: updatesAtOnce,
      waitsForGuests: true,
      stopsAfter: { count: maxBroken, problems: breakageKeys },
      runs: [
        ...guests.filter((guest) => !isAlone(guest)).map(ofGuest),
        ...applications.map(({ vmid, name }): ChildRun => ({
          runbook: 'application-update',
          input: { vmid, name, by },
          lanes,
        })),
        ...guests.filter(isAlone).map(ofGuest),
      ],
    }
  },
  remainder(input, left) {
    const vmids = vmidsOf(left.filter(({ runbook }) => runbook === 'guest-update'))
    const applications = left.flatMap((run) => (run.runbook === 'application-update' ? Named.parse(run.input) : []))
    return {
      runbook: 'guests-update',
      input: { by: input.by, vmids, ...(applications.length > 0 && { applications }) },
    }
  },
  impact: ({ vmids }) => ({
    downtime: 'maybe',
    data: 'none',
    says: say(vmids.length > 0 ? 'guest-update.costs' : 'application.costs'),
  }),
  permissions: [{ privilege: 'VM.PowerMgmt' }],
})

async function readGuest(input: { vmid: number; by: Input['by'] }, pve: PveReader) {
  const { vmid } = input
  const [{ checks }, guest, stored] = await Promise.all([
    makePlan(guestUpdate, input, pve),
    pve.guest.find(vmid),
    pve.guestUpdate.stored(vmid),
  ])
  if (!guest || !stored) return { found: null, checks }
  const isOwn = pve.self.vmid === vmid
  const { isCritical, reboot } = stored.settings
  const estimate = stored.count && estimateUpdate(guest.kind, stored.count, { reboot: reboot && !isOwn })
  const totalSec = Object.values(estimate ?? {}).reduce((sum: number, seconds) => sum + Number(seconds), 0)
  const downSec = estimate?.rebootSec ?? 0
  const planSays = (key: RunMessageKey) => checks.some(({ says }) => says.key === key)
  const wayBack = {
    rollsBack: planSays('guest-update.will-roll-back'),
    isBackedUp: planSays('guest-update.will-back-up'),
  }
  // A schedule waits for a busy guest, and checks it when its turn has come.
  const isBusy = input.by === 'schedule' && pve.guestUpdate.isUpdating(vmid)
  const lasting =
    input.by === 'schedule' && guest.lock !== 'suspended' ? checks.filter(({ id }) => id !== 'lock') : checks
  return {
    found: { vmid, name: guest.name, isOwn, isCritical, totalSec, downSec, ...wayBack },
    checks: isBusy ? [] : lasting,
  }
}

function orderChecks(guests: readonly Queued[]): RunCheck[] {
  const minutesOf = (seconds: number) => Math.max(1, Math.round(seconds / 60))
  const last = guests.filter(isAlone)
  const down = guests.filter(({ downSec }) => downSec > 0)
  const queue = guests.map((guest) => ({ ...guest, isAlone: isAlone(guest) }))
  const minutes = minutesOf(updateTimeline(queue, updatesAtOnce).totalSec)
  const downtime = {
    names: joinGuestNames(down),
    minutes: minutesOf(Math.max(0, ...down.map((entry) => entry.downSec))),
  }
  return listChecks(
    inform('order', say('guest-update.order', { names: joinGuestNames(guests), minutes })),
    last.length > 0 && inform('alone', say('guest-update.order-alone', { names: joinGuestNames(last) })),
    inform('downtime', down.length > 0 ? say('guest-update.downtime', downtime) : say('guest-update.no-downtime')),
    guests.length > maxBroken && ok('stops', say('guest-update.stops-after')),
  )
}

/** Sums up what the plan of each guest says about its way back. */
function recoveryChecks(guests: readonly Queued[]): RunCheck[] {
  const rolledBack = guests.filter(({ rollsBack }) => rollsBack)
  const backedUp = guests.filter(({ isBackedUp }) => isBackedUp)
  return listChecks(
    rolledBack.length > 0 && [
      inform('recovery', say('guest-update.many-roll-back', { names: joinGuestNames(rolledBack) })),
      inform('not-rolled-back', say('guest-update.not-rolled-back')),
    ],
    backedUp.length > 0 && inform('save', say('guest-update.many-back-up', { names: joinGuestNames(backedUp) })),
  )
}
