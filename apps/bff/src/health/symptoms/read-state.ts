import type { ClusterState } from '@steward/cluster-state'
import {
  hasBooted,
  isMissingInput,
  needsNodeReport,
  portLinksOf,
  readingOf,
  type SymptomFacts,
} from '@steward/diagnostics'
import { PveError, readPath } from '@steward/pve-client'
import { baseTemplateVmid, isAgentEnabled, parseDisks, systemDisk } from '@steward/pve-format'
import { findFirewallTarget, readFirewallConfig } from '@steward/runbooks'
import { devicesOf, isSameAddress, networkFaultsOf } from '@steward/verdicts/dependencies'
import { cardsOf, isSwitchOn, type FirewallConfig } from '@steward/verdicts/firewall'
import { hasPrivilegeAt } from '../../pve/permissions/visibility.ts'
import { CallPausedError } from '../../pve/readers/scheduler/hang-guard.ts'
import { fillableFileSystems } from '../../pve/readers/sources/agent.ts'
import { findHangingStorage } from '../../rebuild/saved-settings/read-settings.ts'
import { callOptions, ignoreFailure, readGuestInterfaces, tryCall, type DiagnosisRequest } from './context.ts'
import { readAttachmentSources } from './read-attachments.ts'

/** QEMU renews the balloon's figures every two seconds. */
const sampleMs = 3000

/** Each reader adds to the facts as its replies arrive. */
type Reader = (request: DiagnosisRequest, facts: SymptomFacts) => Promise<void>

const readStatus: Reader = async ({ api, clock }, facts) => {
  const { node, vmid, kind } = facts.guest
  facts.status = await tryCall(api, `${kind}Status`, { node, vmid })
  if (!facts.status?.blockstat) return
  const firstAtMs = clock.monotonic()
  await clock.sleep(sampleMs)
  const status = await tryCall(api, 'qemuStatus', { node, vmid })
  if (status && status.pid === facts.status.pid)
    facts.later = { status, afterSec: (clock.monotonic() - firstAtMs) / 1000 }
}

const readInterfaces: Reader = async ({ api, onAgentAnswer }, facts) => {
  const { node, vmid, kind, config } = facts.guest
  if (kind === 'lxc') facts.interfaces = await tryCall(api, 'lxcInterfaces', { node, vmid })
  else if (isAgentEnabled(config['agent']))
    try {
      const { result } = (await api.call('agentNetworkInterfaces', { node, vmid }, callOptions)).data
      facts.agentAnswers = true
      onAgentAnswer?.()
      if (Array.isArray(result)) facts.interfaces = result.slice(0, 200)
    } catch (error) {
      if (error instanceof PveError && error.kind === 'failed') facts.agentAnswers = false
      else ignoreFailure(error)
    }
  else facts.agentAnswers = false
}

/** The polled address of another guest can be many minutes old, and would hide the real cause. */
const confirmDuplicate: Reader = async ({ api }, facts) => {
  const fault = networkFaultsOf(facts.guest, facts.topology).find(({ id }) => id === 'address-duplicate')
  if (fault?.id !== 'address-duplicate' || fault.other.isHidden) return
  const interfaces = await readGuestInterfaces(api, fault.other)
  const addresses = devicesOf({ interfaces })?.flatMap((device) => device.addresses)
  if (!addresses || addresses.some((address) => isSameAddress(address, fault.address))) return
  const guests = facts.topology.guests.map((other) =>
    other === fault.other ? { ...other, addresses, config: null } : other,
  )
  facts.topology = { ...facts.topology, guests }
}

const readInside: Reader = async ({ api, inspect }, facts) => {
  const { node, vmid } = facts.guest
  if (facts.agentAnswers === false) facts.insideObstacle = 'no-agent'
  else if (inspect) {
    const result = await inspect(facts.row).catch((error: unknown) => {
      ignoreFailure(error)
      return { skipped: error instanceof CallPausedError ? 'node-busy' : 'failed' } as const
    })
    if ('skipped' in result) facts.insideObstacle = result.skipped
    else facts.inside = result
  } else facts.insideObstacle = 'not-requested'
  if (!facts.agentAnswers || facts.inside?.fileSystems) return
  const reply = await tryCall(api, 'agentFsinfo', { node, vmid })
  if (Array.isArray(reply?.result)) facts.fileSystems = fillableFileSystems(reply.result)
}

/** The datacenter's groups and sets come from the last poll, because each would cost a call. */
const readFirewall: Reader = async ({ api, inputs, permissions, clusterView }, facts) => {
  const { guest, row } = facts
  const [scope, cards] = [`guest/${guest.vmid}`, cardsOf(guest.config)]
  const nodes = [...clusterView.poller.clusterState().nodes.values()]
  const read = async (of: string, only?: readonly string[]): Promise<FirewallConfig | undefined> => {
    const target = findFirewallTarget(of, { nodes, guests: [row] })
    if (!target) return undefined
    return readFirewallConfig({ get: (path, ...[args]) => readPath(api, path, args, callOptions) }, target, only).catch(
      ignoreFailure,
    )
  }
  const model = { nodes: [], guests: [{ ...guest, cards }] }
  if (!cards.some(({ isOn }) => isOn)) {
    facts.firewall = { ...model, configs: { [scope]: {} } }
    return
  }
  if (!hasPrivilegeAt(permissions, '/', 'Sys.Audit')) return
  const options = await read('datacenter', ['options'])
  const own = options && (isSwitchOn('datacenter', options) ? await read(scope) : {})
  if (!own) return
  const datacenter = { ...(!isMissingInput(inputs.firewall) && inputs.firewall.value.config), ...options }
  const ofNode = readingOf(inputs.nodeFirewalls, guest.node)?.config ?? null
  facts.firewall = { ...model, configs: { datacenter, [`node/${guest.node}`]: ofNode, [scope]: own } }
}

/** A linked clone's own volume is almost empty too, and some storages report 0 for "not known". */
const readDiskUse: Reader = async ({ api }, facts) => {
  const { node, config } = facts.guest
  const { storage, volume = '' } = parseDisks(config).find(({ key }) => key === systemDisk(config)) ?? {}
  const type = facts.topology.storages.find((item) => item.storage === storage)?.type ?? ''
  if (!storage || baseTemplateVmid(volume) !== null || facts.topology.storageStates.get(`${node}/${storage}`) !== 'ok')
    return
  if (['dir', 'nfs', 'cifs', 'btrfs'].includes(type))
    facts.systemDiskUsedBytes = (await tryCall(api, 'storageVolume', { node, storage, volume }))?.used
  else if (type === 'lvmthin') {
    const volumes = await tryCall(api, 'storageContent', { node, storage, vmid: facts.guest.vmid })
    facts.systemDiskUsedBytes = volumes?.find(({ volid }) => volid === volume)?.used
  }
}

/** A report that times out pauses all slow calls to its node, also those of a repair. */
function canReport(state: ClusterState, node: string): boolean {
  const { load, cpuMax } = state.nodes.get(node) ?? {}
  return (load ?? 0) < 2 * (cpuMax ?? 1) && findHangingStorage(state, node) === null
}

const readReport: Reader = async ({ reports, inputs, inspect, api, permissions, clusterView }, facts) => {
  const { node } = facts.guest
  const known = facts.topology.nodes.get(node)
  if (!reports || !known || !hasPrivilegeAt(permissions, `/nodes/${node}`, 'Sys.Audit')) return
  const isWanted = inspect && needsNodeReport(facts) && canReport(clusterView.poller.clusterState(), node)
  facts.report =
    (isWanted ? await reports.refresh(node, api).catch(ignoreFailure) : undefined) ?? (await reports.known(node))
  const links = portLinksOf(node, { ...inputs, nodeLinks: reports.ruleInput() })
  const nodes = new Map(facts.topology.nodes).set(node, { ...known, links })
  facts.topology = { ...facts.topology, nodes }
}

/** Reads a running guest's present state. The report comes last, because a node gets one slow call at a time. */
export const readState: Reader = async (request, facts) => {
  await Promise.all([
    // The script would disturb the samples of the guest's disks.
    Promise.all([readStatus(request, facts), readInterfaces(request, facts)]).then(() => readInside(request, facts)),
    readFirewall(request, facts),
    confirmDuplicate(request, facts),
    readAttachmentSources(request.api, request.queryNode, facts).then((sources) => (facts.attachmentSources = sources)),
    request.requestPage?.().then((page) => (facts.page = page)),
  ])
  await (hasBooted(facts) === false ? readDiskUse(request, facts) : readReport(request, facts))
}
