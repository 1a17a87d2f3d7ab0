import type { TranslatableMessage } from '@steward/contracts'
import type { ShellAct } from '../acts.ts'
import type { ShellCommand } from '../channel/commands.ts'
import { parseNetworkRollbackState, type NetworkRollbackState } from '../channel/output-parsers.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'

/** Reloading the network takes up to half a minute; a user then has a minute to confirm it. */
export const rollbackAfterSec = 90
/** HA's watchdog fires 50 to 60 s after the loss of quorum, and the node needs some seconds to join again. */
export const rollbackBeforeResetSec = 40
/** After this many seconds, the node has restored its former settings if it can. */
export const rollbackDoneSec = 240

/** Whether the node can roll the change back by itself, with the digest of its current file; null without SSH access. */
export type RollbackTimer = { digest: string; waits: boolean } | null

export async function readRollbackTimer(node: string, pve: PveReader): Promise<RollbackTimer> {
  const held = await readNetworkRollbackState(node, pve)
  return held && { digest: held.file, waits: held.state === 'waiting' || held.state === 'returning' }
}

export async function readNetworkRollbackState(node: string, pve: PveReader): Promise<NetworkRollbackState | null> {
  const printed = await pve.node.runCommand({ name: 'interfaces-held' }, node)
  return printed === null ? null : parseNetworkRollbackState(printed.output)
}

type Held = {
  node: string
  /** The digest of the former file. */
  digest: string
  seconds: number
  /** The settings of the plan are in use, as PVE shows them. */
  isApplied: (pve: PveReader) => Promise<boolean>
}

const shell = (node: string, command: ShellCommand): ShellAct => ({ kind: 'shell', node, command })

/** Starts the timer on the node. If nothing was applied, it is ended again. */
export function armRollbackStep({ node, digest, seconds }: Held): Step {
  const waits = async (pve: PveReader) => {
    const held = await readNetworkRollbackState(node, pve)
    return held?.state === 'waiting' && held.digest === digest
  }
  return {
    id: 'hold',
    title: say('network.hold-step', { node, seconds }),
    act: shell(node, { name: 'interfaces-hold', digest, seconds }),
    guard: async (pve) =>
      (await readNetworkRollbackState(node, pve))?.file === digest ? null : say('network.file-changed', { node }),
    verify: async (pve) => ((await waits(pve)) ? null : say('network.not-held', { node })),
    undo: {
      says: say('network.return-undo', { node }),
      act: () => shell(node, { name: 'interfaces-keep', digest }),
      verify: async (pve) => ((await waits(pve)) ? say('network.still-held', { node }) : null),
      harmless: true,
      untilDone: true,
    },
  }
}

/** The members that the step which applies a network change needs to rely on the rollback timer. */
export function rollbackTimerMembers(
  held: Held,
): Pick<Step, 'abortReason' | 'undo'> & { guard: NonNullable<Step['guard']> } {
  const { node, digest } = held
  return {
    guard: async (pve) => {
      const now = await readNetworkRollbackState(node, pve)
      const isEnough = now?.state === 'waiting' && now.digest === digest && now.leftSec >= (held.seconds * 2) / 3
      return isEnough ? null : say('network.hold-over', { node })
    },
    abortReason: async (pve) => hasReturned(node, await readNetworkRollbackState(node, pve)),
    undo: {
      says: say('network.return-undo', { node }),
      act: () => shell(node, { name: 'interfaces-return', digest }),
      verify: async (pve) => ((await isBack(held, pve)) ? null : say('network.not-returned', { node })),
      harmless: true,
      untilDone: true,
    },
  }
}

/** Whether the node has rolled back: PVE responds on it again, and its file is the former one. */
async function isBack({ node, digest, isApplied }: Held, pve: PveReader): Promise<boolean> {
  const applied = await isApplied(pve)
  const now = await readNetworkRollbackState(node, pve)
  return now === null ? !applied : now.file === digest && now.state !== 'returning'
}

const hasReturned = (node: string, held: NetworkRollbackState | null): TranslatableMessage | null =>
  held?.state !== 'returned' ? null : say(held.reloaded ? 'network.returned' : 'network.returned-errors', { node })

/** Ends the timer after a user has confirmed that the network works. */
export function keepNetworkStep({ node, digest, seconds, isApplied }: Held): Step {
  const isKept = async (pve: PveReader) => {
    const held = await readNetworkRollbackState(node, pve)
    // The node's own record is enough: another user may have saved a further change in PVE meanwhile.
    if (held?.state === 'kept' && held.digest === digest) return true
    return (held?.state === 'kept' || held?.state === 'none') && (await isApplied(pve))
  }
  return {
    id: 'keep',
    title: say('network.keep-step', { node }),
    act: shell(node, { name: 'interfaces-keep', digest }),
    confirmation: {
      says: say('network.keep-ask', { node }),
      withinSec: seconds,
      since: 'hold',
      unreachable: say('network.keep-unreachable', { node }),
      async over(pve, late) {
        const applied = await isApplied(pve)
        const held = await readNetworkRollbackState(node, pve)
        const says = hasReturned(node, held)
        if (says) return { says, doubtful: false }
        // Without SSH access, PVE still shows which settings are in use.
        if (held !== null || !late) return null
        return applied
          ? { says: say('network.return-unknown', { node }), doubtful: true }
          : { says: say('network.returned', { node }), doubtful: false }
      },
    },
    isAlreadyDone: isKept,
    verify: async (pve) => ((await isKept(pve)) ? null : say('network.not-kept', { node })),
    explainFailure: () => say('network.not-kept', { node }),
    undo: 'nothing-to-undo',
  }
}
