import type { RunCheck } from '@steward/contracts'
import * as z from 'zod'
import { pveAct } from '../acts.ts'
import { block, defineRunbook, listChecks, noImpact, ok, warn } from '../define-runbook.ts'
import type { GuestNow, PveReader } from '../pve-reader.ts'
import { seemsOff } from '../shared/node/node-off.ts'
import { quorateCheck } from '../shared/quorum.ts'
import { guestOnTarget } from './start-elsewhere.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { guestExistsCheck } from '../shared/guest/checks.ts'
import { requireGuest, readGuest, guestTitleParams, Vmid, type GuestReadings } from '../shared/guest/read-guest.ts'

const Input = z.object({ vmid: Vmid, wanted: z.enum(['started', 'stopped']) })
type Input = z.infer<typeof Input>

/**
 * Clears the HA error state of a guest. HA ignores it until it has been disabled; only then can the requested state be
 * set (docs/dev/pve-behaviour.md §14.1).
 */
export const haClearError = defineRunbook<Input, GuestReadings>({
  id: 'ha-clear-error',
  input: Input,
  changes: ['ha'],
  replaces: ['guest-power'],
  async read({ vmid }, pve) {
    const guest = await onOfflineNode(pve, vmid)
    return guest ? { guest, quorate: await pve.cluster.quorate(), self: false, stuck: null } : readGuest(vmid, pve)
  },
  title: ({ vmid }, { guest }) => say('ha-error.title', guestTitleParams(vmid, guest)),
  checks: (_, readings) =>
    listChecks(guestExistsCheck(readings), readings.guest && checksFor(readings, readings.guest)),
  steps: ({ wanted }, readings) => [disableStep(requireGuest(readings)), wantedStep(requireGuest(readings), wanted)],
  impact: ({ wanted }, { guest }) => ({
    ...noImpact,
    downtime: guest?.status === 'running' ? (wanted === 'started' ? 'restart' : 'off') : 'none',
  }),
  permissions: [{ privilege: 'Sys.Console', on: '/' }],
})

function checksFor(readings: GuestReadings, { ha, status }: GuestNow): RunCheck[] {
  if (!ha.managed || ha.state !== 'error') return [block('ha', say('ha-error.none'))]
  return listChecks(
    quorateCheck(readings),
    ok('ha', say('ha-error.is')),
    warn('cause', say('ha-error.cause')),
    // Disabling stops a guest that is still running.
    status === 'running' && warn('runs', say('ha-error.runs')),
  )
}

const setState = ({ kind, vmid }: GuestNow, state: string) => {
  const sid = `${kind === 'qemu' ? 'vm' : 'ct'}:${vmid}`
  return pveAct('PUT /cluster/ha/resources/{sid}', {
    path: { sid },
    parameters: { state },
    shell: ['ha-manager', 'set', sid, '--state', state],
  })
}

/** HA does not recover a guest in its error state from a failed node, until that state is cleared. */
async function onOfflineNode(pve: PveReader, vmid: number): Promise<GuestNow | null> {
  const offline = (await pve.cluster.nodes()).filter(({ isMember }) => !isMember)
  const filed = offline.length === 0 ? null : await pve.guest.configured(vmid)
  if (!filed || !offline.some(({ name }) => name === filed.node)) return null
  // A node whose statistics have stopped still answers.
  return seemsOff(await pve.node.liveness(filed.node)) ? guestOnTarget(filed, filed.node) : null
}
const find = async (pve: PveReader, vmid: number) => (await onOfflineNode(pve, vmid)) ?? pve.guest.find(vmid)
const stateOf = async (pve: PveReader, vmid: number) => (await find(pve, vmid))?.ha.state ?? null

const disableStep = (guest: GuestNow): Step => ({
  id: 'disable',
  title: say('ha-error.step-disable'),
  act: setState(guest, 'disabled'),
  change: [{ what: 'state', from: 'error', to: 'disabled' }],
  isAlreadyDone: async (pve) => (await stateOf(pve, guest.vmid)) !== 'error',
  verify: async (pve) => ((await stateOf(pve, guest.vmid)) === 'error' ? say('ha-error.still') : null),
  waitSec: 60,
  undo: { notPossible: say('ha-error.undo') },
})

function wantedStep(guest: GuestNow, wanted: Input['wanted']): Step {
  const { vmid } = guest
  const isAsRequested = ({ ha, status }: GuestNow) =>
    wanted === 'started'
      ? ha.state === 'started' && status === 'running'
      : ha.state === 'stopped' && status === 'stopped'
  return {
    id: 'wanted',
    title: say(wanted === 'started' ? 'ha-error.step-started' : 'ha-error.step-stopped'),
    act: setState(guest, wanted),
    change: [{ what: 'state', from: 'disabled', to: wanted }],
    // A disabled guest is also off, but HA would not keep it off after a node has restarted.
    ...(wanted === 'started' && {
      isAlreadyDone: async (pve: PveReader) => {
        const now = await find(pve, vmid)
        return now !== null && isAsRequested(now)
      },
    }),
    async verify(pve) {
      const now = await find(pve, vmid)
      if (!now) return say('power.gone')
      return isAsRequested(now) ? null : say('ha-error.not-yet', { state: now.ha.state ?? '–' })
    },
    // HA does not try again by itself.
    abortReason: async (pve) => ((await stateOf(pve, vmid)) === 'error' ? say('ha-error.again') : null),
    waitSec: 180,
    undo: { notPossible: say('ha-error.undo') },
  }
}
