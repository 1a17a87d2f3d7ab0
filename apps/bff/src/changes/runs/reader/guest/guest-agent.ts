import { PveError, type PveApi } from '@steward/pve-client'
import { reachableAgentAddresses } from '@steward/pve-format'
import { isAgentEnabled, type FileSystemNow, type GuestNow, type GuestReader } from '@steward/runbooks'
import type { ReaderContext, ReaderView } from '../reader-context.ts'
import { readConfig } from './guest-config.ts'

type AgentReads = Pick<GuestReader, 'agent' | 'agentRuns' | 'fileInside' | 'addresses' | 'fileSystems'>
type At = { node: string; vmid: number }

export const agentReads = ({ api, clusterView, shared }: ReaderContext): AgentReads => ({
  // Hundreds of agents are not asked at once: each may keep a worker of the node busy for seconds.
  agent: async (guest) => (shared ? agentByConfig(clusterView(), guest) : askAgent(api(), guest)),
  agentRuns: async (guest) => readAgentRuns(api(), at(guest)),
  fileInside: async (guest, file) => readFileInside(api(), at(guest), file),
  addresses: async (guest) => readAddresses(api(), at(guest)),
  fileSystems: async (guest) => readFileSystems(api(), at(guest)),
})

const at = ({ node, vmid }: At): At => ({ node, vmid })

function agentByConfig({ poller }: ReaderView, { kind, vmid }: GuestNow): 'not-asked' | null {
  const config = poller.gathered().inputs.guestConfigs.read.get(String(vmid))
  return kind === 'qemu' && (!config || isAgentEnabled(config.value.values['agent'])) ? 'not-asked' : null
}

async function askAgent(api: PveApi, { kind, node, vmid, status }: GuestNow): Promise<'answers' | 'silent' | null> {
  if (kind !== 'qemu' || status !== 'running') return null
  const { values } = await readConfig(api, { kind, node, vmid })
  if (!isAgentEnabled(values['agent'])) return null
  try {
    await api.call('agentPing', { node, vmid })
    return 'answers'
  } catch (error) {
    if (isSilent(error)) return 'silent'
    // Without permission to ask the agent, nothing is known about it.
    if (error instanceof PveError && error.kind === 'forbidden') return null
    throw error
  }
}

const isSilent = (error: unknown) => error instanceof PveError && (error.kind === 'failed' || error.kind === 'timeout')

/** The agent's answer; null while it is silent, off, or has just been restarted. */
async function whenAgentAnswers<T>(ask: () => Promise<T>): Promise<T | null> {
  try {
    return await ask()
  } catch (error) {
    if (isSilent(error)) return null
    throw error
  }
}

const neededInside = ['guest-exec', 'guest-file-open', 'guest-file-read']

const readAgentRuns = (api: PveApi, guest: At): Promise<boolean | null> =>
  whenAgentAnswers(async () => {
    const { result } = (await api.call('agentInfo', guest)).data
    const commands = 'supported_commands' in result ? (result.supported_commands ?? []) : []
    return neededInside.every((name) => commands.some((command) => command.name === name && command.enabled !== 0))
  })

const readFileInside = (api: PveApi, guest: At, file: string): Promise<{ text: string | null } | null> =>
  whenAgentAnswers(async () => {
    try {
      return { text: (await api.call('agentFileRead', { ...guest, file })).data.content }
    } catch (error) {
      if (error instanceof PveError && /No such file or directory/.test(error.reason)) return { text: null }
      throw error
    }
  })

const readAddresses = (api: PveApi, guest: At): Promise<string[] | null> =>
  whenAgentAnswers(async () => {
    const { data } = await api.call('agentNetworkInterfaces', guest)
    // If the agent fails, the reply contains its error instead of the list.
    return Array.isArray(data.result) ? reachableAgentAddresses(data.result) : []
  })

const readFileSystems = (api: PveApi, guest: At): Promise<FileSystemNow[] | null> =>
  whenAgentAnswers(async () => {
    const { result } = (await api.call('agentFsinfo', guest)).data
    if (!Array.isArray(result)) return null
    return result.flatMap((row) => {
      const [on] = row.disk ?? []
      const bytes = row['total-bytes']
      if (bytes === undefined) return []
      // QEMU reports each disk by the name that PVE gave it, after a prefix.
      const disk = /drive-((?:scsi|virtio|sata|ide)\d+)$/.exec(on?.serial ?? '')?.[1] ?? null
      const used = row['used-bytes']
      return [
        {
          mount: row.mountpoint ?? '',
          type: row.type ?? '',
          bytes,
          disk,
          device: on?.dev ?? null,
          ...(used !== undefined && { used }),
          ...(row.name?.startsWith('dm-') && { isMapped: true as const }),
        },
      ]
    })
  })
