import { createHash } from 'node:crypto'
import type { GuestAccess, RunReply } from '@steward/contracts'
import { findPrebuiltSystem } from '@steward/images'
import { PveError, type PveApi } from '@steward/pve-client'
import {
  isAgentEnabled,
  isSettingEnabled,
  reachableAgentAddresses,
  staticIpsOf,
  type GuestInterface,
} from '@steward/pve-format'
import { type ExternalClient, serverTraitsOf } from '@steward/runbooks'
import { z } from 'zod'
import { AppError } from '../../../runtime/app-error.ts'
import { recordGuestAddresses } from '../../../pve/readers/rounds/address-round.ts'
import type { Actor } from '../../../users/access/actor.ts'
import { stringifyConfigValues } from '../reader/guest/guest-config.ts'
import { readGuestSetup } from './guest-setup.ts'

/** A first boot may upgrade all packages before it installs the agent. */
const firstBootSec = 600
const containerBootSec = 60
const greetingMs = 1500

const WithKeys = z.object({ keys: z.array(z.string()) })
const FromSystem = z.object({ from: z.literal('system'), appliance: z.string() })

type Place = { node: string; vmid: number }
type Deps = { webClient: Pick<ExternalClient, 'greeting' | 'refuses'>; now: number }

/** Checks how a guest that the run has created can be reached. PVE is asked with the user's own credentials. */
export async function checkGuestAccess(actor: Actor, run: RunReply, vmid: number, deps: Deps): Promise<GuestAccess> {
  const api = actor.cluster.api(actor.auth)
  const created = run.result.created.find((guest) => guest.vmid === vmid && guest.state === 'created')
  const found = created ? await locate(api, actor, vmid) : null
  if (!found) throw new AppError('not-found', `R-${run.id} has no guest ${vmid}.`)
  const { kind, node } = found
  const place = { node, vmid }
  const [config, { data: status }] = await Promise.all([
    api.call(kind === 'qemu' ? 'qemuConfig' : 'lxcConfig', { ...place, current: true }),
    api.call(kind === 'qemu' ? 'qemuStatus' : 'lxcStatus', place),
  ])
  const values = stringifyConfigValues(config.data)
  const { installsFrom } = serverTraitsOf(run.runbook)
  const containerKeys =
    installsFrom === 'vztmpl' ? (WithKeys.safeParse(run.input).data?.keys ?? null) : (created?.sshKeys ?? null)
  const { isConnected, ...setup } = readGuestSetup(kind, values, containerKeys)
  // A restored or cloned VM may only have an ISO image left in its drive.
  const installer = installsFrom === 'iso' ? setup.installer : null
  const state = isSettingEnabled(values, 'template') ? 'template' : powerStateOf(status)
  const isRunning = state === 'running'
  const isAsked = isRunning && (kind === 'lxc' || isAgentEnabled(values['agent']))
  const devices = isAsked ? await readInterfaces(api, kind, place) : null
  const gathered = actor.clusterView.poller.gathered()
  if (Array.isArray(devices)) recordGuestAddresses(gathered, String(vmid), { devices, at: deps.now })
  // What the guest reports wins: if it has not taken its configured address, another host may answer there.
  const addresses = Array.isArray(devices) ? reachableAgentAddresses(devices, values) : staticIpsOf(values)
  const address = isConnected && state !== 'template' ? (addresses[0] ?? null) : null
  const { answersSsh, refusesSsh, setupPage } = await probePorts(isRunning ? address : null, run, deps)
  const agent = kind === 'lxc' || devices === null ? null : devices === 'silent' ? 'silent' : 'answers'
  const lacksAnswer =
    address === null ? devices !== null : setupPage?.url === null || (setup.signIn === 'key' && !answersSsh)
  const isYoung = (status.uptime ?? 0) < (kind === 'lxc' ? containerBootSec : firstBootSec)
  return {
    ...setup,
    installer,
    checkedAt: deps.now,
    node,
    kind,
    state,
    address,
    whyNoAddress: isRunning && address === null ? whyNoAddress(isConnected, isAsked, devices) : null,
    setupPage,
    answersSsh,
    refusesSsh,
    agent,
    isBooting: isRunning && isYoung && isConnected && !installer && (lacksAnswer || agent === 'silent'),
    identity:
      agent === 'answers' && answersSsh && run.result.created.length > 1 ? await readIdentity(api, place) : null,
    isDiagnosed: gathered.inputs.guestConfigs.read.has(String(vmid)),
  }
}

async function probePorts(address: string | null, { input }: RunReply, { webClient }: Deps) {
  const system = findPrebuiltSystem(FromSystem.safeParse(input).data?.appliance ?? '')
  const isClosed = async (port: number) => address !== null && webClient.refuses(address, port, greetingMs)
  if (system?.setupPort !== undefined) {
    const url =
      address === null || (await isClosed(system.setupPort))
        ? null
        : `http://${address.includes(':') ? `[${address}]` : address}:${system.setupPort}`
    return { answersSsh: false, refusesSsh: false, setupPage: { system: system.name, url } }
  }
  const greeting = address === null ? null : await webClient.greeting(address, greetingMs)
  return {
    answersSsh: greeting?.startsWith('SSH-') ?? false,
    refusesSsh: greeting === null && (await isClosed(22)),
    setupPage: null,
  }
}

function whyNoAddress(
  isConnected: boolean,
  isAsked: boolean,
  devices: GuestInterface[] | 'silent' | null,
): GuestAccess['whyNoAddress'] {
  if (!isConnected) return 'disconnected'
  if (!isAsked) return 'no-agent'
  return devices === null ? 'forbidden' : devices === 'silent' ? 'agent-silent' : 'no-lease'
}

function powerStateOf({ status, qmpstatus = status }: { status: string; qmpstatus?: string | undefined }) {
  if (status !== 'running') return 'stopped'
  return qmpstatus === 'running' ? 'running' : 'paused'
}

/** The last poll may be older than the guest, or show a clone on its source's node while it was being copied. */
async function locate(api: PveApi, { clusterView }: Actor, vmid: number) {
  const row = clusterView.poller.clusterState().guests.get(String(vmid))
  if (row?.state === 'running') return row
  for (const resource of (await api.call('clusterResources', { type: 'vm' })).data)
    if ((resource.type === 'qemu' || resource.type === 'lxc') && resource.vmid === vmid && resource.node)
      return { kind: resource.type, node: resource.node } as const
  return null
}

/** null if the user may not ask. */
async function readInterfaces(
  api: PveApi,
  kind: GuestAccess['kind'],
  place: Place,
): Promise<GuestInterface[] | 'silent' | null> {
  try {
    if (kind === 'lxc') return (await api.call('lxcInterfaces', place)).data ?? []
    const { result } = (await api.call('agentNetworkInterfaces', place)).data
    return Array.isArray(result) ? result : null
  } catch (error) {
    if (!isUnanswered(error)) throw error
    return error.kind === 'forbidden' ? null : 'silent'
  }
}

const isUnanswered = (error: unknown): error is PveError =>
  error instanceof PveError && ['forbidden', 'failed', 'timeout'].includes(error.kind)

async function readIdentity(api: PveApi, place: Place): Promise<GuestAccess['identity']> {
  async function hashOf(file: string): Promise<string> {
    const { content } = (await api.call('agentFileRead', { ...place, file })).data
    // A key's comment is the host name, which differs even if the key is the same.
    return createHash('sha256').update(content.trim().split(' ', 2).join(' ')).digest('hex').slice(0, 16)
  }
  try {
    return { machineId: await hashOf('/etc/machine-id'), hostKey: await hashOf('/etc/ssh/ssh_host_ed25519_key.pub') }
  } catch (error) {
    if (isUnanswered(error)) return null
    throw error
  }
}
