import { passthroughDevicesOf, type GuestAgentStatus, type FileSystem, type GuestConfig } from '@steward/diagnostics'
import { PveError } from '@steward/pve-client'
import { maySystemRun } from '@steward/verdicts/dependencies'
import { interpretGuestStatus } from '../guest-status.ts'
import { RetrySoonError } from '../reading-store.ts'
import type { RoundContext } from '../scheduler/round.ts'

type Place = { node: string; vmid: number }

/** Checks whether a guest's agent responds, and if so reads the data that only the agent has. */
export async function readAgent(id: string, context: RoundContext): Promise<GuestAgentStatus> {
  const { api, signal, clusterState, gathered, nowSec } = context
  const guest = clusterState.guests.get(id)
  if (!guest) return { answers: false, message: 'the guest is gone', since: nowSec() }
  const last = gathered.inputs.agents.read.get(id)
  const before = last?.value
  const since = (answers: boolean) => (before?.answers === answers ? before.since : nowSec())
  const place = { node: guest.node, vmid: guest.vmid }
  const config = gathered.inputs.guestConfigs.read.get(id)?.value ?? null
  let failure = await ping(place, context)
  let lacksSystem = false
  const isNew = before?.answers !== false
  // Once a system has run, only a new start changes that.
  if (failure !== null && (isNew || before.lacksSystem || (last?.readAt ?? 0) < (guest.startedAt ?? 0))) {
    const { data, ms } = await api.call('qemuStatus', place, { signal })
    const { status, qmpstatus, qemuAnswers } = interpretGuestStatus(data, ms)
    // PVE lists a VM as running for some seconds after it was paused, and its agent then looks like a missing one.
    if ((qmpstatus ?? status) !== 'running' || !qemuAnswers) throw new RetrySoonError(`${id} is not running`)
    lacksSystem = config !== null && !maySystemRun(config.values, data)
    // It may also have been resumed since the ping.
    if (isNew) failure = await ping(place, context)
  }
  if (failure !== null)
    return { answers: false, message: failure, since: since(false), ...(lacksSystem && { lacksSystem }) }
  gathered.agentFailedAt.delete(id)
  return {
    answers: true,
    message: null,
    since: since(true),
    kernel: await readKernel(place, config, context),
    fileSystems: await readFileSystems(place, context),
  }
}

/** An agent is also silent while it is upgraded or its guest reboots from inside, which PVE does not report. */
const retryAfterSec = [120, 900]

/** Each new value makes the agent due before its interval has passed. */
export function reasonToAskAgain(last: GuestAgentStatus | undefined, now: number): string | null {
  if (last?.answers === false) {
    // A boot can be continued at the console, without a new start.
    if (last.lacksSystem && now - last.since >= 3600) return `no system ${Math.floor(now / 3600)}`
    const passed = retryAfterSec.findLast((sec) => now - last.since >= sec)
    return passed === undefined ? null : `silent ${last.since + passed}`
  }
  // File systems with little free space are read every hour, because they may fill up or be cleaned up.
  return last?.fileSystems?.some(({ used, max }) => used / max >= 0.85) ? `filling ${Math.floor(now / 3600)}` : null
}

/** Returns PVE's error message, or null if the agent responds. */
async function ping(place: Place, { api, signal }: RoundContext): Promise<string | null> {
  try {
    await api.call('agentPing', place, { signal })
    return null
  } catch (error) {
    if (error instanceof PveError && error.kind === 'failed') return error.reason
    throw error
  }
}

/**
 * Reads the guest's kernel version. Only a rule about passed-through devices needs it, and old agents cannot report it.
 */
async function readKernel(place: Place, config: GuestConfig | null, { api, signal }: RoundContext) {
  if (config === null || passthroughDevicesOf(config).length === 0) return null
  const result = await unlessRefused(api.call('agentOsinfo', place, { signal }))
  return result && 'kernel-release' in result && typeof result['kernel-release'] === 'string'
    ? result['kernel-release']
    : null
}

async function readFileSystems(place: Place, { api, signal }: RoundContext): Promise<FileSystem[] | null> {
  const result = await unlessRefused(api.call('agentFsinfo', place, { signal }))
  return Array.isArray(result) ? fillableFileSystems(result) : null
}

/** The agent has answered the ping, so a refused call only means that it does not support or allow the call. */
async function unlessRefused<Result>(pending: Promise<{ data: { result: Result } }>): Promise<Result | null> {
  try {
    return (await pending).data.result
  } catch (error) {
    if (error instanceof PveError) return null
    throw error
  }
}

/** Read-only images are always full. */
const readOnly = new Set(['squashfs', 'erofs', 'cramfs', 'iso9660', 'udf', 'CDFS', 'UDF'])
const maxFileSystems = 20

type Reported = {
  name: string
  mountpoint?: string | undefined
  type?: string | undefined
  'total-bytes'?: number | undefined
  'used-bytes'?: number | undefined
}

/**
 * File systems that can fill up: each device once, by its shortest path. Windows names its small system partitions in
 * words.
 */
export function fillableFileSystems(reported: readonly Reported[]): FileSystem[] {
  const byDevice = new Map<string, FileSystem>()
  for (const { name, mountpoint = '', type = '', 'total-bytes': max = 0, 'used-bytes': used = 0 } of reported) {
    const held = byDevice.get(name)
    if (!/^(\/|[A-Z]:)/.test(mountpoint) || readOnly.has(type) || max <= 0) continue
    if (!held || mountpoint.length < held.mount.length)
      byDevice.set(name, { mount: mountpoint.slice(0, 120), used, max })
  }
  return [...byDevice.values()].toSorted((a, b) => (a.mount < b.mount ? -1 : 1)).slice(0, maxFileSystems)
}
