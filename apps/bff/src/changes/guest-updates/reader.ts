import { PveError } from '@steward/pve-client'
import {
  guestScript,
  parseGuestHealth,
  parseInstallState,
  parseUpdateCount,
  ReadRefused,
  type GuestLocation,
  type GuestUpdateReader,
  type GuestUpdateRecords,
  type ShellCommand,
} from '@steward/runbooks'
import type { ReaderContext } from '../runs/reader/reader-context.ts'
import type { ShellReads } from '../runs/reader/shell-reads.ts'

/** What a reader needs for guest updates, besides PVE and SSH access. */
export type GuestUpdateSources = GuestUpdateRecords &
  Pick<GuestUpdateReader, 'webPage' | 'pageState' | 'mayEnterContainers'>

const refuse = () => Promise.reject(new ReadRefused('guests of another cluster cannot be updated from here'))
export const noGuestUpdates: GuestUpdateSources = {
  stored: async () => null,
  reports: async () => [],
  saveCheck: refuse,
  saveReport: refuse,
  isUpdating: () => false,
  mayEnterContainers: false,
  webPage: () => null,
  pageState: refuse,
}

type Call = { words: readonly string[]; command: ShellCommand; withinSec: number }

const firstPollMs = 300
const longestPollMs = 3000
/** The script limits its output, but a guest can send anything. */
const mostCharacters = 512 * 1024

export function guestUpdateReader(
  { api, asked, clock }: ReaderContext,
  { shell, sources }: { shell: ShellReads; sources: GuestUpdateSources },
): GuestUpdateReader {
  /** The agent returns the final status only once, so a lost response counts as no answer. */
  async function runByAgent({ node, vmid }: GuestLocation, { words, withinSec }: Call): Promise<string | null> {
    const until = clock.monotonic() + withinSec * 1000
    try {
      const command = ['/bin/sh', '-s', '--', ...words]
      const { pid } = (await api().call('agentExec', { node, vmid, command, 'input-data': guestScript })).data
      for (let ms = firstPollMs; clock.monotonic() < until; ms = Math.min(2 * ms, longestPollMs)) {
        await clock.sleep(ms)
        const { data } = await api().call('agentExecStatus', { node, vmid, pid })
        if (data.exited === 1) return decodeOutput((data['out-data'] ?? '').slice(0, mostCharacters))
      }
      return null
    } catch (error) {
      if (error instanceof PveError && ['failed', 'timeout', 'too-large'].includes(error.kind)) return null
      throw error
    }
  }

  async function run<Result>(guest: GuestLocation, call: Call, parse: (output: string) => Result) {
    const output =
      guest.kind === 'qemu'
        ? await asked(() => runByAgent(guest, call))
        : (await shell(call.command, guest.node))?.output
    return output === null || output === undefined ? null : parse(output)
  }

  return {
    ...sources,
    count: (guest) =>
      run(
        guest,
        { words: ['count'], command: { name: 'guest-updates-count', vmid: guest.vmid }, withinSec: 330 },
        parseUpdateCount,
      ),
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
}

/** PVE passes on each byte of the output as one character. */
const decodeOutput = (output: string): string =>
  /[\u0100-\uffff]/.test(output) ? output : Buffer.from(output, 'latin1').toString('utf8')
