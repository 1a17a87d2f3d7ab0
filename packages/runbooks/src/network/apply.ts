import type { RunCheck, TranslatableMessage } from '@steward/contracts'
import { getOwnProperty, parseNetworkDiff, type NodeInterface, type InterfaceChange } from '@steward/pve-format'
import * as z from 'zod'
import { pveshAct } from '../acts.ts'
import { block, defineRunbook, listChecks, noImpact, inform, warn } from '../define-runbook.ts'
import { node as nodeField } from '../form/fields.ts'
import type { NetworkNow, PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { upgradeWithDefaults } from '../stored-readings.ts'
import { abbreviateNames } from './change.ts'
import { pendingAddressChecks } from '../shared/node/corosync-addresses.ts'
import {
  findInterface,
  networkPermission,
  nodeOnlineCheck,
  readNetwork,
  reloadNetwork,
  connectionInterfaces,
  type NetworkReadings,
} from '../shared/node/network.ts'
import { revertCommands } from './revert-commands.ts'
import {
  rollbackAfterSec,
  rollbackBeforeResetSec,
  armRollbackStep,
  keepNetworkStep,
  rollbackTimerMembers,
  readRollbackTimer,
  rollbackDoneSec,
  type RollbackTimer,
} from './rollback.ts'

const Input = z.object({ node: nodeField() })
type Input = z.infer<typeof Input>
type Readings = NetworkReadings & {
  self: boolean
  timer: RollbackTimer
  /** The cluster has HA resources and other nodes. */
  hasHa: boolean | null
  /** The time of the rollback timer. */
  seconds: number
}

const changesOf = ({ changes }: NetworkReadings): InterfaceChange[] => parseNetworkDiff(changes ?? '')

const changesExisting = (readings: NetworkReadings) => changesOf(readings).some(({ kind }) => kind !== 'new')

/** PVE's own diff, one interface after another. */
const shown = (readings: NetworkReadings) =>
  changesOf(readings).map(({ name, before, after }) => ({
    what: name ?? '/etc/network/interfaces',
    from: before.join(' · ') || null,
    to: after.join(' · ') || null,
  }))

const nothingWaits = async (node: string, pve: PveReader) => (await pve.node.network(node)).changes === null

const settingsOf = (name: string, network: NetworkNow) => JSON.stringify(findInterface(name, network)?.settings ?? {})

/**
 * Whether nothing is pending and the current settings are those of the plan. The change might also have been reverted
 * meanwhile.
 */
async function isApplied(node: string, readings: NetworkReadings, pve: PveReader): Promise<boolean> {
  const now = await pve.node.network(node)
  const names = changesOf(readings).flatMap(({ name }) => name ?? [])
  return now.changes === null && names.every((name) => settingsOf(name, now) === settingsOf(name, readings))
}

const changedIn = (network: NetworkNow, readings: NetworkReadings): NodeInterface[] =>
  changesOf(readings).flatMap(({ name }) => findInterface(name ?? '', network) ?? [])

const startsByItself = ({ settings }: NodeInterface): boolean => settings['autostart'] === '1'

/** PVE shows the settings of its file, whether or not the interface has come up with them. */
async function checkActive(
  node: string,
  readings: NetworkReadings,
  pve: PveReader,
): Promise<TranslatableMessage | null> {
  const down = changedIn(await pve.node.network(node), readings).filter(
    (iface) => startsByItself(iface) && !iface.active,
  )
  return down.length === 0 ? null : say('network.not-active', { node, names: down.map(({ name }) => name).join(', ') })
}

/** Addresses that would be saved but never used. */
const autostartChecks = (readings: NetworkReadings): RunCheck[] =>
  changedIn(readings, readings)
    .filter(
      (iface) =>
        !startsByItself(iface) && !iface.active && (iface.settings['cidr'] ?? iface.settings['cidr6']) !== undefined,
    )
    .map(({ name }) => warn(`autostart-${name}`, say('network.no-autostart', { name })))

/** The elements of the connection to the node that change: its interfaces, and its address if that is removed. */
function cutAt(readings: NetworkReadings): string[] {
  const way = connectionInterfaces(readings)
  const names = changesOf(readings).flatMap(({ name, before }) => {
    const losesAddress =
      readings.address !== null && before.some((line) => line.includes(`address ${readings.address}`))
    // PVE's diff may begin below the line that names the interface, so it can be any of them.
    if (name === null) return way.length > 0 ? way : ['/etc/network/interfaces']
    return way.includes(name) || losesAddress ? [name] : []
  })
  return [...new Set(names)]
}

/**
 * The digest of the file that the node restores by itself unless the user confirms the change; null if it has no
 * rollback timer.
 */
const formerOf = ({ timer }: Readings): string | null => timer?.digest ?? null

/**
 * Applies the pending network changes. They may disconnect the node that receives the call: with SSH access, a timer on
 * the node restores the former settings. The commands to revert them are shown before in any case, and stay on the page.
 */
export const networkApply = defineRunbook<Input, Readings>({
  id: 'network-apply',
  input: Input,
  async read({ node }, pve) {
    const network = await readNetwork(node, pve)
    const timer = network.online && network.changes !== null ? await readRollbackTimer(node, pve) : null
    const side = network.online && changesExisting(network) ? await pve.node.partition(node) : null
    const hasHa = side !== null && side.ha.length > 0 && side.members.length > 1
    // A watchdog stays armed for a while after the last resource is gone.
    const isArmed =
      side !== null &&
      side.members.length > 1 &&
      (side.ha.some((resource) => resource.node === node) || (await pve.safety.ha())?.watched.includes(node) === true)
    const seconds = isArmed ? rollbackBeforeResetSec : rollbackAfterSec
    return { ...network, self: pve.self.node === node, timer, hasHa: hasHa || isArmed, seconds }
  },
  stored: upgradeWithDefaults(3, { timer: null, hasHa: null, seconds: rollbackAfterSec }),
  title: ({ node }) => say('network.apply-title', { node }),
  checks({ node }, readings) {
    if (!readings.online) return [nodeOnlineCheck(node, readings)]
    if (readings.changes === null) return [block('changes', say('network.nothing', { node }))]
    return [
      nodeOnlineCheck(node, readings),
      ...pendingAddressChecks(node, readings),
      ...timerChecks(node, readings),
      ...riskChecks(node, readings),
      ...autostartChecks(readings),
    ]
  },
  steps({ node }, readings) {
    const digest = formerOf(readings)
    if (digest === null) return [applyStep(node, readings)]
    const held = {
      node,
      digest,
      seconds: readings.seconds,
      isApplied: (pve: PveReader) => isApplied(node, readings, pve),
    }
    const { guard, ...rest } = rollbackTimerMembers(held)
    const step = applyStep(node, readings)
    return [
      armRollbackStep(held),
      {
        ...step,
        ...rest,
        guard: async (pve) => (await step.guard?.(pve)) ?? guard(pve),
        waitSec: rollbackDoneSec,
      },
      keepNetworkStep(held),
    ]
  },
  impact: (_, readings) => ({
    downtime: changesExisting(readings) ? 'maybe' : 'none',
    data: 'none',
    says: say('network.apply-costs'),
  }),
  confirm: ({ node }, readings) => (cutAt(readings).length > 0 ? node : null),
  permissions: [networkPermission],
})

function timerChecks(node: string, { timer, seconds }: Readings): RunCheck[] {
  if (!timer) return []
  return [
    timer.waits
      ? block('timer', say('network.timer-waits', { node }))
      : inform('timer', say('network.timer', { node, seconds })),
  ]
}

function riskChecks(node: string, readings: Readings): RunCheck[] {
  const cut = cutAt(readings)
  const isHeld = formerOf(readings) !== null
  const guests = changesOf(readings).flatMap(({ name }) => getOwnProperty(readings.guests, name ?? '') ?? [])
  return listChecks(
    cut.length > 0 &&
      warn(
        'way',
        say(isHeld ? 'network.apply-way-held' : 'network.apply-way', {
          node,
          names: cut.join(', '),
          address: readings.address ?? '',
        }),
      ),
    cut.length > 0 &&
      readings.self &&
      warn('self', say(isHeld ? 'network.apply-self-held' : 'network.apply-self', { node })),
    // Not only nodes with HA guests have an armed watchdog: so has the HA manager, which may be any node.
    readings.hasHa &&
      warn(
        'watchdog',
        isHeld && readings.seconds < rollbackAfterSec
          ? say('network.apply-ha-held', { node, seconds: readings.seconds })
          : say('network.apply-ha', { node }),
      ),
    guests.length > 0 &&
      warn('guests', say('network.apply-guests', { count: guests.length, names: abbreviateNames(guests) })),
  )
}

function applyStep(node: string, readings: Readings): Step {
  return {
    id: 'apply',
    title: say('network.apply-step'),
    act: {
      ...reloadNetwork(node),
      staged: readings.changes,
      mayDisconnect: {
        says: say('network.cut-off', { node }),
        back: {
          says: say(formerOf(readings) === null ? 'network.way-back' : 'network.way-back-held', { node }),
          commands: revertCommands(node, readings),
        },
      },
    },
    change: shown(readings),
    // PVE saves the changes before it reloads the network: only the task shows whether they are active.
    provenByTask: true,
    guard: async (pve) => {
      const isSame = (await pve.node.network(node)).changes === readings.changes
      return isSame || (await isApplied(node, readings, pve)) ? null : say('network.changed-since', { node })
    },
    verify: async (pve) =>
      (await isApplied(node, readings, pve)) ? checkActive(node, readings, pve) : say('network.not-applied', { node }),
    waitSec: 60,
    undo: { notPossible: say('network.apply-undo') },
  }
}

/** Discards the pending changes that the plan shows, including those of other users. */
export const networkDiscard = defineRunbook<Input, NetworkReadings>({
  id: 'network-discard',
  input: Input,
  read: ({ node }, pve) => readNetwork(node, pve),
  title: ({ node }) => say('network.discard-title', { node }),
  checks({ node }, readings) {
    const isEmpty = readings.online && readings.changes === null
    return listChecks(nodeOnlineCheck(node, readings), isEmpty && block('changes', say('network.nothing', { node })))
  },
  steps: ({ node }, readings) => [
    {
      id: 'discard',
      title: say('network.discard-step'),
      act: { ...pveshAct('DELETE /nodes/{node}/network', { path: { node } }), staged: readings.changes },
      change: shown(readings).map(({ what, from, to }) => ({ what, from: to, to: from })),
      isAlreadyDone: (pve) => nothingWaits(node, pve),
      guard: async (pve) =>
        (await pve.node.network(node)).changes === readings.changes ? null : say('network.changed-since', { node }),
      verify: async (pve) => ((await nothingWaits(node, pve)) ? null : say('network.still-waits', { node })),
      undo: { notPossible: say('network.discard-undo') },
    },
  ],
  impact: () => ({ ...noImpact, says: say('network.discard-costs') }),
  permissions: [networkPermission],
})
