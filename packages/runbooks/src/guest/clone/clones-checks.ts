import type { RunCheck } from '@steward/contracts'
import { isLoopback, isAgentEnabled } from '@steward/pve-format'
import { block, inform, listChecks, ok, warn } from '../../define-runbook.ts'
import { say } from '../../say.ts'
import { listNames } from '../../shared/list-names.ts'
import { quorateCheck } from '../../shared/quorum.ts'
import { qemuRespondsChecks, unlockedChecks } from '../../shared/guest/checks.ts'
import { requireGuest } from '../../shared/guest/read-guest.ts'
import { addressChecks } from './addresses.ts'
import { allowsSignIn, imageIgnoringFirstAddress } from './clone.ts'
import { allCloneAddresses, addressGatewayPairs } from './clone-addresses.ts'
import { snippetStorages, cloneSourceChecks } from './clone-sources.ts'
import { hasCloudInitDrive, isUntouchedImage, tinyDiskWarning, type ClonesRequest as Wanted } from './clones-form.ts'
import { allStoragesUsed } from './linked.ts'
import { vmidReferenceChecks } from './vmid-references.ts'
import { fixChecks } from './inherited-faults.ts'
import { placementChecks } from './placement.ts'
import { isFull, type Readings } from './clones-readings.ts'

export function checksFor(wanted: Wanted, readings: Readings): RunCheck[] {
  const { takenNames = [] } = readings
  const tiny = tinyDiskWarning(readings.config, wanted.gib)
  return listChecks(
    quorateCheck(readings),
    unlockedChecks(readings),
    qemuRespondsChecks(readings),
    copyChecks(wanted, readings),
    placementChecks(wanted, readings.placement),
    fixChecks(readings.fixes),
    readings.forbidden && block('first', say('vmid.forbidden', readings.forbidden)),
    vmidReferenceChecks(readings.references, requireGuest(readings).kind),
    takenNames.length > 0 && warn('name', say('clone.names-taken', { names: listNames(takenNames) })),
    wanted.gib !== undefined && inform('disk', say('clone.grows', { gib: wanted.gib })),
    tiny && warn('disk-tiny', tiny),
    readings.guest?.kind === 'lxc' ? containerAccessChecks(wanted, readings) : accessChecks(wanted, readings),
    networkChecks(wanted, readings),
  )
}

function copyChecks(wanted: Wanted, readings: Readings): RunCheck[] {
  const { config, storages } = readings
  const source = requireGuest(readings)
  const { storage, target } = wanted
  const away = target !== undefined && target !== source.node
  const local = allStoragesUsed(config).find((id) => !storages[id]?.shared)
  const full = isFull(wanted, readings)
  const snippet = snippetStorages(config).find((id) => !storages[id]?.shared)
  return listChecks(
    away &&
      snippet !== undefined &&
      !readings.placement.withSnippets.includes(target) &&
      block('snippet', say('clone.snippet-local', { storage: snippet, node: source.node })),
    away && local !== undefined && block('target', say('clone.local', { storage: local, node: source.node })),
    away &&
      storage !== undefined &&
      !storages[storage]?.shared &&
      block('target', say('clone.target-local', { storage })),
    cloneSourceChecks(source, config),
    full && source.kind === 'lxc' && source.status === 'running' && block('runs', say('clone.container-runs')),
    !full && ok('copy', say('clone.is-linked')),
    !source.template && source.kind === 'qemu' && warn('identity', say('clone.identity', { name: source.name })),
    source.status === 'running' &&
      source.kind === 'qemu' &&
      warn('runs', say(isAgentEnabled(config['agent']) ? 'clone.runs-frozen' : 'clone.runs')),
    readings.vmids[0] !== undefined &&
      wanted.first !== undefined &&
      readings.vmids[0] !== wanted.first &&
      warn('vmids', say('clone.other-vmids', { first: wanted.first, vmids: readings.vmids.join(', ') })),
  )
}

/** A container has no cloud-init, and PVE would refuse these settings after it has made the clone. */
const containerAccessChecks = (
  { user, password, start, keepHostKeys }: Wanted,
  { guest, addsKeysInside }: Readings,
): RunCheck[] =>
  listChecks(
    (user || password) && block('account', say('clone.container-account')),
    addsKeysInside && !start && block('start', say('clone.keys-need-start')),
    keepHostKeys && guest && warn('host-keys', say('clone.host-keys-kept', { name: guest.name })),
  )

/** A guest without any account would be useless. An installed system keeps its accounts. */
function accessChecks({ keys, password }: Wanted, { config, guest }: Readings): RunCheck[] {
  if (!hasCloudInitDrive(config)) return []
  if (config['cicustom']?.includes('user=')) return [{ ...warn('access', say('snippet.replaces')), advisory: true }]
  if ('sshkeys' in config || keys?.length) return []
  const isImage = isUntouchedImage(guest?.template ?? false, config)
  if (allowsSignIn(config) || password)
    return isImage ? [{ ...warn('no-key', say('template.no-key')), advisory: true }] : []
  return isImage ? [block('access', say('clone.no-access'))] : [warn('access', say('clone.access-kept'))]
}

function networkChecks(wanted: Wanted, { guest, addresses, config, dns }: Readings): RunCheck[] {
  const ways = addressGatewayPairs(wanted)
  const isInside = dns && dns.length > 0 && dns.every(isLoopback)
  const server = isInside
    ? [warn('dns', say('clone.dns-loopback', { node: guest?.node ?? '', server: dns.join(', ') }))]
    : []
  const second = wanted.ip1 === undefined || 'net1' in config ? [] : [block('card', say('clone.no-second-card'))]
  const judged = listChecks(server, second, allCloneAddresses(wanted).length > 0 && addressChecks(addresses))
  if (ways.length === 0) return judged
  const image = imageIgnoringFirstAddress(config)
  return listChecks(
    judged,
    ways.every(({ gateway }) => gateway === undefined) && warn('gateway', say('clone.no-gateway')),
    image !== null && warn('first-start', say('clone.address-later', { image })),
  )
}
