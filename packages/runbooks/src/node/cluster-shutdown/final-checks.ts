import type { TranslatableMessage } from '@steward/contracts'
import type { PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import { joinGuestNames } from '../../shared/guest/read-guest.ts'
import { listNames } from '../../shared/list-names.ts'
import { conditionOf, haIdOf, notRunning, readHaStates, readMembers } from './observe.ts'
import type { GuestRef, OnlineNode, RunningGuest } from './readings.ts'
import { waitStep, type StartStep } from './wait-step.ts'

// The proof that everything is back.

/** A node can be a member before its API answers. */
export async function missingNodes(nodes: readonly OnlineNode[], pve: PveReader): Promise<TranslatableMessage | null> {
  const { online } = await readMembers(pve)
  const isBack = async (node: OnlineNode) => online.includes(node.name) && (await conditionOf(node, pve)) !== 'silent'
  const back = await Promise.all(nodes.map(isBack))
  const missing = nodes.flatMap(({ name }, at) => (back[at] ? [] : name))
  return missing.length === 0 ? null : say('cluster-shutdown.still-off', { names: listNames(missing) })
}

export async function missingGuests(guests: readonly GuestRef[], pve: PveReader): Promise<TranslatableMessage | null> {
  const missing = await notRunning(guests, (await readMembers(pve)).online, pve)
  return missing.length === 0 ? null : notRunningText(missing)
}

function notRunningText(guests: readonly (GuestRef & { lock: string | null })[]): TranslatableMessage {
  const names = joinGuestNames(guests)
  const locked = listNames(guests.flatMap(({ name, lock }) => (lock === null ? [] : `${name} (${lock})`)))
  return locked
    ? say('cluster-shutdown.not-running-locked', { names, locked })
    : say('cluster-shutdown.not-running', { names })
}

/** Long enough for HA to recover the guests of a node that has stayed off. */
const checkSec = 300

export const checkStep = (guests: readonly RunningGuest[], byRequest: boolean): StartStep =>
  waitStep({
    id: 'check',
    title: say('cluster-shutdown.check'),
    async verify(pve) {
      const missing = await missingGuests(guests, pve)
      if (missing || !byRequest) return missing
      // After a cancel, HA may still be carrying out the request to stop.
      const states = await readHaStates(pve)
      return guests.some((guest) => states.get(haIdOf(guest))?.state === 'request_stop') ? say('ha.not-yet') : null
    },
    // Only HA starts a guest without being asked again.
    async abortReason(pve) {
      const missing = await notRunning(guests, (await readMembers(pve)).online, pve)
      return missing.length > 0 && !missing.some(({ isHa }) => isHa) ? notRunningText(missing) : null
    },
    waitSec: checkSec,
  })

export const allNodesStep = (nodes: readonly OnlineNode[]): StartStep => ({
  id: 'check-nodes',
  title: say('cluster-shutdown.check-nodes'),
  act: null,
  verify: (pve) => missingNodes(nodes, pve),
})

/** A guest can run without its service, for example if that was only ever started by hand. */
export function webPageSteps(guests: readonly RunningGuest[]): StartStep[] {
  let awaited = guests.flatMap(({ webPage, ...guest }) => (webPage === undefined ? [] : { ...guest, webPage }))
  if (awaited.length === 0) return []
  const step = waitStep({
    id: 'web-pages',
    title: say('cluster-shutdown.web-pages'),
    async verify(pve) {
      const states = await Promise.all(awaited.map(({ vmid, webPage }) => pve.guestUpdate.pageState(vmid, webPage)))
      awaited = awaited.filter((_, at) => states[at] !== 'up')
      return awaited.length === 0 ? null : say('cluster-shutdown.pages-down', { names: joinGuestNames(awaited) })
    },
    async abortReason(pve) {
      const missing = await notRunning(awaited, (await readMembers(pve)).online, pve)
      return missing.length === awaited.length ? notRunningText(missing) : null
    },
    waitSec: checkSec,
  })
  return [step]
}
