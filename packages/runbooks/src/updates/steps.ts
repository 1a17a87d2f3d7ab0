import type { TranslatableMessage } from '@steward/contracts'
import { onNodes } from '../channel/manual-step.ts'
import { parsePackagePreview, parseUpgradeState, type UpgradeState } from '../channel/output-parsers.ts'
import { migrateStep } from '../guest/migrate/migrate.ts'
import { powerStep } from '../guest/power/step.ts'
import { joinGuestNames } from '../shared/guest/read-guest.ts'
import { awaitHaMovedAwayStep, maintenanceModeStep, awaitHaMovedBackStep } from '../node/maintenance.ts'
import { nodePowerStep } from '../node/power.ts'
import { refreshPackagesStep } from '../node/repositories.ts'
import type { GuestNow, PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { output } from '../text.ts'
import { cephSteps } from '../node/ceph.ts'
import { touched } from '../touched.ts'
import type { UpdateGuest, UpdateReadings, UpdateInput } from './readings.ts'

/** The timeout of an upgrade, which allows for a new release on a slow disk. */
const upgradeSec = 2 * 3600
/** How long services, quorum and storages may take after a boot. */
const healthySec = 900

/** The steps of a node's update. Only the installed packages show whether the node has to reboot. */
export function updateSteps({ node }: UpdateInput, readings: UpdateReadings): Step[] {
  const { passengers: movingGuests, managed, ssh } = readings
  const moving = movingGuests.flatMap(({ target, ...guest }) => (target === null ? [] : [{ ...guest, target }]))
  const stopping = movingGuests.filter(({ target }) => target === null).map(({ guest }) => guest)
  // In maintenance mode, HA would try to migrate these guests again and again.
  const pinned = stopping.filter(({ vmid }) => readings.pinned?.includes(vmid))
  const boots = rebootWanted(node)
  const ceph = cephSteps(node, readings.ceph, boots)
  return [
    refreshPackagesStep(node),
    ...pinned.map((guest) => off(guest, async () => true)),
    ...(managed.length > 0
      ? [maintenanceModeStep({ node, on: true }), awaitHaMovedAwayStep({ node, on: true }, managed)]
      : []),
    ...moving.map((guest) => away(node, guest)),
    ...(ssh ? [listStep(node), upgradeStep(node)] : [byHandStep(node)]),
    ...stopping.flatMap((guest) => (pinned.includes(guest) ? [] : [off(guest, boots)])),
    ...ceph.before,
    rebootStep(node, readings, boots),
    healthyStep(node, readings),
    ...ceph.after,
    ...(managed.length > 0 ? [{ ...maintenanceModeStep({ node, on: false }), id: 'mode-end' }] : []),
    ...moving.map((guest) => home(node, guest)),
    ...stopping.map((guest) => ({
      ...powerStep('start', guest, { config: 'present', optional: true }),
      id: `on-${guest.vmid}`,
    })),
    // A run that did not read `pinned` was planned without this step.
    ...(managed.length > 0 && readings.pinned ? [awaitHaMovedBackStep(node, managed)] : []),
  ]
}

/**
 * Whether the node needs a reboot, read once for all steps that depend on it. If that is not known, the node reboots,
 * as the plan has announced that it may.
 */
function rebootWanted(node: string): (pve: PveReader) => Promise<boolean> {
  let isRequested: boolean | null = null
  return async (pve) => {
    isRequested ??= (await upgradeOn(node, pve))?.rebootWanted ?? (await pve.node.rebootNeeded(node)) ?? true
    return isRequested
  }
}

type Moving = UpdateGuest & { target: string }

function away(node: string, { guest, target, allowed }: Moving): Step {
  const there = { ...guest, node: target }
  const back = migrateStep({ target: node, storage: null }, { allowed }, there)
  const isBack = async (pve: PveReader) => (await pve.guest.find(guest.vmid))?.node === node
  return {
    ...migrateStep({ target, storage: null }, { allowed }, guest),
    id: `away-${guest.vmid}`,
    title: say('update.away', { name: guest.name, target }),
    undo: {
      says: say('update.home', { name: guest.name, node }),
      act: () => back.act,
      effects: () => back.effects ?? [],
      verify: async (pve) => ((await isBack(pve)) ? null : say('migrate.not-moved', { node: target })),
    },
  }
}

const home = (node: string, { guest, target, allowed }: Moving): Step => ({
  ...migrateStep({ target: node, storage: null }, { allowed }, { ...guest, node: target }),
  id: `home-${guest.vmid}`,
  title: say('update.home', { name: guest.name, node }),
  undo: 'nothing-to-undo',
})

function off(guest: GuestNow, boots: (pve: PveReader) => Promise<boolean>): Step {
  const step = powerStep('shutdown', guest)
  const start = powerStep('start', guest)
  return {
    ...step,
    id: `off-${guest.vmid}`,
    isAlreadyDone: async (pve) => !(await boots(pve)) || ((await step.isAlreadyDone?.(pve)) ?? false),
    undo: {
      says: start.title,
      act: () => start.act,
      effects: () => start.effects ?? [],
      verify: (pve, before) => start.verify(pve, before),
    },
  }
}

const upgradeOn = async (node: string, pve: PveReader): Promise<UpgradeState | null> => {
  const printed = await pve.node.runCommand({ name: 'packages-state' }, node)
  return printed === null ? null : parseUpgradeState(printed.output)
}

/**
 * Lists the packages right before the upgrade, however long the earlier steps took. Only packages in this list are
 * installed.
 */
function listStep(node: string): Step {
  const list = async (pve: PveReader) =>
    parsePackagePreview((await pve.node.runCommand({ name: 'packages-preview' }, node))?.output ?? '')
  let digest: string | null = null
  return {
    id: 'packages',
    title: say('update.list'),
    act: null,
    async verify(pve) {
      const found = await list(pve)
      if (found.digest === null) return say('update.unlisted', { node })
      if (found.changes.some(({ name, to }) => name === 'proxmox-ve' && to === null)) return say('update.removes-pve')
      digest = found.digest
      return null
    },
    // Each check makes the node refresh its lists.
    waitSec: 1,
    outputs: { digest: async (pve) => digest ?? (await list(pve)).digest ?? '' },
    undo: 'nothing-to-undo',
  }
}

const lastLine = ({ log }: UpgradeState) => log.findLast((line) => /^E: |^dpkg: error/.test(line)) ?? log.at(-1) ?? ''

function upgradeStep(node: string): Step {
  const broken = (now: UpgradeState | null): TranslatableMessage | null =>
    now?.state === 'cut-off' || (now?.state === 'ended' && now.status !== 0)
      ? say('update.failed', { node, words: lastLine(now).slice(0, 300) })
      : null
  return {
    id: 'upgrade',
    title: say('update.upgrade', { node }),
    act: { kind: 'shell', node, command: { name: 'packages-upgrade', digest: output('packages', 'digest') } },
    effects: [{ kind: 'installs-packages', node }],
    isAlreadyDone: async (pve) => (await pve.node.updates(node)).length === 0,
    neverRepeat: say('update.once', { node }),
    guard: async (pve) => ((await pve.cluster.quorate(node)) === true ? null : say('check.quorum-lost')),
    async verify(pve) {
      const now = await upgradeOn(node, pve)
      if (now?.state === 'ended' && now.status === 0) return null
      return broken(now) ?? say('update.running', { node })
    },
    abortReason: async (pve) => broken(await upgradeOn(node, pve)),
    async remark(pve) {
      const files = (await upgradeOn(node, pve))?.log.flatMap((line) => keptFile.exec(line)?.[1] ?? []) ?? []
      return files.length === 0 ? null : say('update.kept', { files: files.join(', ') })
    },
    waitSec: upgradeSec,
    undo: { notPossible: say('update.undo') },
  }
}
/** dpkg: src/main/configure.c, promptconfaction */
const keptFile = /^Configuration file '([^']+)'/

const byHandStep = (node: string): Step => ({
  id: 'upgrade',
  title: say('update.upgrade', { node }),
  act: {
    kind: 'person',
    touches: [touched.node(node)],
    effects: [{ kind: 'installs-packages', node }],
    says: say('update.type', { node }),
    risk: say('risk.upgrade'),
    commands: [onNodes([node], ['apt-get dist-upgrade'])],
  },
  isAlreadyDone: async (pve) => (await pve.node.updates(node)).length === 0,
  async verify(pve) {
    const count = (await pve.node.updates(node)).length
    return count === 0 ? null : say('update.left', { node, count })
  },
  undo: { notPossible: say('update.undo') },
})

function rebootStep(node: string, { own, uptime }: UpdateReadings, boots: (pve: PveReader) => Promise<boolean>): Step {
  return {
    ...nodePowerStep({ node, command: 'reboot' }, { uptime }),
    title: say('update.reboot', { node }),
    effects: [{ kind: 'stops-node', node, ownGuestMoves: own === null }],
    isAlreadyDone: async (pve) => !(await boots(pve)),
    async guard(pve) {
      const running = (await pve.node.guests(node)).filter(
        ({ status, vmid }) => status === 'running' && vmid !== own?.vmid,
      )
      if (running.length > 0) return say('node-power.came', { names: joinGuestNames(running) })
      const [task] = (await pve.node.activeTasks(node)).filter(({ type }) => !/proxy|shell/.test(type))
      return task ? say('update.task', { context: 'node', node, type: task.type, user: task.user }) : null
    },
  }
}

/** Guests only return, and the next node is only touched, when everything works as before. */
const healthyStep = (node: string, { storages }: UpdateReadings): Step => ({
  id: 'healthy',
  title: say('update.healthy', { node }),
  act: null,
  async verify(pve) {
    if (!(await pve.cluster.nodes()).some(({ name, isMember }) => name === node && isMember))
      return say('node-power.away', { node })
    if ((await pve.cluster.quorate(node)) !== true) return say('check.quorum-lost')
    for (const service of ['pvestatd', 'pvedaemon', 'pve-cluster'])
      if ((await pve.node.service(node, service)) !== 'running') return say('service.still-stopped', { service, node })
    const active = new Set((await pve.storage.on(node)).flatMap(({ storage, active: is }) => (is ? [storage] : [])))
    const missing = storages.filter((storage) => !active.has(storage))
    return missing.length === 0 ? null : say('update.storage', { node, names: missing.join(', ') })
  },
  waitSec: healthySec,
  undo: 'nothing-to-undo',
})
