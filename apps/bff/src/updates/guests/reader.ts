import type { PveApi } from '@steward/pve-client'
import {
  parseApplicationHealth,
  parseApplicationJob,
  parseApplicationListing,
  parseGuestHealth,
  parseInstallState,
  parseUpdateCount,
  type GuestLocation,
  type PveReader,
  type ShellCommand,
} from '@steward/runbooks'
import type { ReaderContext } from '../../changes/runs/reader/reader-context.ts'
import type { ShellReads } from '../../changes/runs/reader/shell-reads.ts'
import { isAgentFailure, runScriptByAgent } from '../../channel/agent-script.ts'
import type { GuestUpdateSources } from './reader-sources.ts'

type Call = { words: readonly string[]; command: ShellCommand; withinSec: number }

const firstPollMs = 300
const longestPollMs = 3000
const waitMs = (poll: number) => Math.min(firstPollMs * 2 ** poll, longestPollMs)

export function guestUpdateReaders(
  { api, clock, cluster }: ReaderContext,
  { shell, sources: { applications: records, ...sources } }: { shell: ShellReads; sources: GuestUpdateSources },
): Pick<PveReader, 'guestUpdate' | 'applications'> {
  /** The agent returns the final status only once, so a lost response counts as no answer. */
  async function runByAgent(guest: GuestLocation, { words, withinSec }: Call): Promise<string | null> {
    try {
      return await runScriptByAgent(guest, { api, clock, words, withinSec, waitMs })
    } catch (error) {
      if (isAgentFailure(error)) return null
      throw error
    }
  }

  async function run<Result>(guest: GuestLocation, call: Call, parse: (output: string) => Result) {
    const output =
      guest.kind === 'qemu' ? await runByAgent(guest, call) : (await shell(call.command, guest.node))?.output
    return output === null || output === undefined ? null : parse(output)
  }

  /** A VM's `ostype` may be wrong, and Windows has no shell for the script. */
  async function windowsName({ kind, node, vmid }: GuestLocation): Promise<string | null> {
    if (kind !== 'qemu') return null
    const reply = await api()
      .call('agentOsinfo', { node, vmid })
      .catch((error: unknown) => (isAgentFailure(error) ? null : Promise.reject(error)))
    const system = reply?.data.result
    return system && 'id' in system && system.id === 'mswindows'
      ? (system['pretty-name'] ?? 'Windows').slice(0, 80)
      : null
  }

  function listing(guest: GuestLocation, verb: 'list' | 'count') {
    const command = { name: `guest-applications-${verb}`, vmid: guest.vmid } as const
    const call = verb === 'list' ? { words: ['apps'], withinSec: 130 } : { words: ['apps-count'], withinSec: 330 }
    return run(guest, { ...call, command }, parseApplicationListing)
  }

  const applications: PveReader['applications'] = {
    ...records,
    list: (guest) => listing(guest, 'list'),
    count: async (guest) => (await listing(guest, 'count')) ?? listing(guest, 'count'),
    health(guest, project) {
      const command = { name: 'guest-applications-health', vmid: guest.vmid, project } as const
      return run(guest, { words: ['app', project], command, withinSec: 60 }, parseApplicationHealth)
    },
    job(guest, id, action) {
      const command = { name: 'guest-applications-state', vmid: guest.vmid, id, action } as const
      return run(guest, { words: ['app-state', id, action], command, withinSec: 60 }, parseApplicationJob)
    },
  }

  const guestUpdate: PveReader['guestUpdate'] = {
    ...sources,
    async tasksSince(node, since) {
      const read = (from: PveApi) => from.call('nodeTasks', { node, since, source: 'all', limit: 500 })
      // A schedule's token only sees its own tasks.
      const { data } = await read(cluster.reader?.() ?? api()).catch(() => read(api()))
      return data.map(({ type, id = '', starttime, endtime }) => ({
        type,
        id,
        startedAt: starttime,
        isRunning: endtime === undefined,
      }))
    },
    async count(guest) {
      const name = await windowsName(guest)
      if (name !== null) return { kind: 'unsupported', reason: 'appliance', system: { id: 'windows', name } }
      const call: Call = {
        words: ['count'],
        command: { name: 'guest-updates-count', vmid: guest.vmid },
        withinSec: 330,
      }
      // A busy agent drops single calls, and unlike the other commands this one is not polled.
      return (await run(guest, call, parseUpdateCount)) ?? run(guest, call, parseUpdateCount)
    },
    health: (guest) =>
      run(
        guest,
        { words: ['health'], command: { name: 'guest-updates-health', vmid: guest.vmid }, withinSec: 60 },
        parseGuestHealth,
      ),
    installState: (guest, id) =>
      run(
        guest,
        { words: ['state', id], command: { name: 'guest-updates-state', vmid: guest.vmid, id }, withinSec: 60 },
        parseInstallState,
      ),
  }
  return { guestUpdate, applications }
}
