import { PveError, type PveApi } from '@steward/pve-client'
import { decodeBytes } from '@steward/pve-format'
import type { Clock } from '../runtime/clock.ts'
import { applicationScript, guestScript } from './guest-scripts.ts'

/** The script limits its output, but a guest can send anything. */
const maxCharacters = 512 * 1024

/** When the agent cannot start a program, PVE's daemon drops the connection, and its proxy answers 596. */
export const isAgentFailure = (error: unknown): boolean =>
  error instanceof PveError && (['failed', 'timeout', 'too-large'].includes(error.kind) || error.status === 596)

const scriptFor = ([verb = '']: readonly string[]) => (verb.startsWith('app') ? applicationScript : guestScript)

type AgentCall = {
  api: () => PveApi
  clock: Clock
  words: readonly string[]
  /** Default: the part of the guest script that has this verb. */
  script?: string
  withinSec: number
  /** The wait before each poll, counted from 0; undefined gives up. */
  waitMs: (poll: number) => number | undefined
}

/** Runs the guest script in a VM and returns its output; null if it has not ended in time. */
export async function runScriptByAgent(
  { node, vmid }: { node: string; vmid: number },
  { api, clock, words, script = scriptFor(words), withinSec, waitMs }: AgentCall,
): Promise<string | null> {
  const until = clock.monotonic() + withinSec * 1000
  const command = ['/bin/sh', '-s', '--', ...words]
  const { pid } = (await api().call('agentExec', { node, vmid, command, 'input-data': script })).data
  for (let poll = 0; clock.monotonic() < until; poll += 1) {
    const ms = waitMs(poll)
    if (ms === undefined) break
    await clock.sleep(ms)
    const { data } = await api().call('agentExecStatus', { node, vmid, pid })
    if (data.exited === 1) return decodeBytes((data['out-data'] ?? '').slice(0, maxCharacters))
  }
  return null
}
