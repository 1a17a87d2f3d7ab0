import type { RunRequest, RunCheck } from '@steward/contracts'
import { getOwnProperty } from '@steward/pve-format'
import { normalizeAddress } from '@steward/pve-format'
import { block, listChecks, ok, warn } from '../define-runbook.ts'
import { say } from '../say.ts'
import { guestsToMoveChecks, formatGuestList } from './guests-to-move.ts'
import type { JoinInput } from './join-input.ts'
import { type JoinReadings, type JoiningNodeReadings, chooseJoinLinks, ownSettingsKinds } from './join-readings.ts'

export function joinClusterChecks({ cluster, quorate, peer, qdevice, password, members }: JoinReadings): RunCheck[] {
  if (cluster === null) return [block('cluster', say('join.no-cluster'))]
  if (!quorate || peer === null) return [block('cluster', say('join.no-quorum', { cluster }))]
  const silent = members.filter(({ online }) => !online).map(({ name }) => name)
  // A join resets lowered expected votes, and adds one vote.
  const margin = members.reduce((sum, { online, votes }) => sum + (online ? votes : -votes), 1)
  if (margin <= 0) return [block('cluster', say('join.no-majority', { names: silent.join(', ') }))]
  return listChecks(
    ok('cluster', say('join.cluster', { cluster, count: members.length })),
    password === null && warn('password', say('join.password-unread', { node: peer })),
    password === 'fits' && ok('password', say('join.password-fits', { node: peer })),
    password === 'second-factor' && warn('password', say('join.second-factor', { node: peer })),
    password &&
      typeof password === 'object' &&
      block('password', say('join.password-refused', { node: peer, words: password.words })),
    silent.length > 0 && warn('silent', say('join.silent', { names: silent.join(', ') })),
    qdevice !== null && {
      ...block('qdevice', say('join.qdevice', { host: qdevice })),
      instead: { runbook: 'qdevice-remove', input: {} } satisfies RunRequest,
    },
  )
}

export function joiningNodeChecks({ address }: JoinInput, readings: JoinReadings): RunCheck[] {
  const { joining, away } = readings
  // A node that cannot resolve its own name does not even report its status.
  const unresolved = /(?:address|hostname) lookup (?:for )?'([^']+)'/.exec(away ?? '')?.[1]
  if (unresolved) return [block('hosts', say('join.hosts-unresolved', { node: unresolved }))]
  if (!joining && readings.hasSecondFactor) return [block('node', say('join.own-second-factor', { address }))]
  if (!joining) return [block('node', say('join.away', { address, words: away ?? '' }))]
  const { name: node, member, former } = joining
  // For a former member, the name and addresses need no check.
  if (former) return [block('member', say('join.former', { node }))]
  if (member !== null) return [block('member', say('cluster.member', { node, cluster: member }))]
  return [
    ...nameChecks(joining, readings),
    ...hostsChecks(joining, readings),
    ...nodeChecks(joining, readings),
    ...linkChecks(joining, readings),
  ]
}

function nameChecks({ name }: JoiningNodeReadings, { members, left }: JoinReadings): RunCheck[] {
  const same = members.find((member) => member.name.toLowerCase() === name.toLowerCase())
  if (same) return [block('name', say('join.name-taken', { node: name, member: same.name }))]
  if (left.length > 0) return [block('name', say('join.name-left', { node: name, names: left.join(', ') }))]
  const alike = members.find((member) => member.name.startsWith(name) || name.startsWith(member.name))
  return [
    alike
      ? warn('name', say('join.name-alike', { node: name, member: alike.name }))
      : ok('name', say('join.name-free', { node: name })),
  ]
}

/**
 * The members call a node at the address of its name, and PVE refuses the join if the node does not have that address
 * (pve-cluster: src/PVE/Cluster/Setup.pm, assert_joinable).
 */
function hostsChecks(joining: JoiningNodeReadings, readings: JoinReadings): RunCheck[] {
  const { name: node, addresses, inHostsFile } = joining
  if (inHostsFile === null) return []
  const own = (addresses.find(({ gateway }) => gateway) ?? chooseJoinLinks(joining, readings)[0]?.own)?.address ?? '?'
  // A DNS server may still know the name.
  if (inHostsFile.length === 0) return [warn('hosts', say('join.hosts-missing', { node, own }))]
  const foreign = inHostsFile.filter(
    (listed) => !addresses.some(({ address }) => normalizeAddress(address) === normalizeAddress(listed)),
  )
  if (foreign.length === 0) return [ok('hosts', say('join.hosts-fits', { node, address: inHostsFile.join(', ') }))]
  const params = { node, own, address: foreign.join(', ') }
  // PVE does not report addresses from DHCP, nor which of several lines it uses.
  const isCertain = foreign.length === inHostsFile.length && !addresses.some(({ changes }) => changes)
  return [
    isCertain ? block('hosts', say('join.hosts-foreign', params)) : warn('hosts', say('join.hosts-foreign', params)),
  ]
}

/** The certificate of a node whose clock is ahead is not valid yet for the others, which refuse it. */
const clockBlocksSec = 60
const clockWarnsSec = 5

function nodeChecks(joining: JoiningNodeReadings, { peer, versions }: JoinReadings): RunCheck[] {
  const { name: node, corosync, ahead, storages, restricted, settings } = joining
  const seconds = Math.abs(ahead)
  return listChecks(
    corosync === 'running'
      ? block('member', say('join.corosync', { node }))
      : ok('member', say('cluster.alone', { node })),
    guestChecks(joining),
    versionCheck(joining, { peer, versions }),
    seconds > clockWarnsSec
      ? (seconds > clockBlocksSec ? block : warn)('clock', say('join.clock', { node, seconds }))
      : ok('clock', say('join.clock-fits', { node })),
    reachChecks(joining, peer ?? ''),
    storages.length > 0 && warn('storages', say('join.storages', { node, names: storages.join(', ') })),
    restricted.length > 0 && warn('restricted', say('join.restricted', { node, names: restricted.join(', ') })),
    ownSettingsKinds.flatMap((kind) => {
      const names = settings[kind]
      return names ? [warn(kind, say(`join.lost-${kind}`, { node, names: names.join(', ') }))] : []
    }),
  )
}

/** Lists guests by VMID, because the cluster does not know their names. */
const listOf = (vmids: readonly number[]): string =>
  vmids
    .toSorted((a, b) => a - b)
    .slice(0, 8)
    .join(', ') + (vmids.length > 8 ? ' …' : '')

/** PVE counts each configuration in /etc/pve/nodes (pve-cluster: src/PVE/Cluster/Setup.pm, assert_joinable). */
function guestChecks({ name: node, guests, filed, luggage: guestsToMove }: JoiningNodeReadings): RunCheck[] {
  const former = filed.length === 0 ? [] : [block('filed', say('join.filed', { node, vmids: listOf(filed) }))]
  if (guests.length === 0) return former.length > 0 ? former : [ok('guests', say('join.no-guests', { node }))]
  const params = { node, count: guests.length, names: formatGuestList(guests) }
  return listChecks(
    former,
    guestsToMove === null
      ? block('guests', say('join.guests', params))
      : [warn('guests', say('join.brings', params)), ...guestsToMoveChecks(guestsToMove, node)],
  )
}

function versionCheck(
  { name: node, version }: JoiningNodeReadings,
  { peer, versions }: Pick<JoinReadings, 'peer' | 'versions'>,
): RunCheck {
  const member = peer === null ? null : (getOwnProperty(versions, peer) ?? null)
  if (version === null || member === null) return warn('version', say('join.version-unread', { node }))
  const params = { node, version, peer: peer ?? '', member }
  if (version === member) return ok('version', say('join.version-same', params))
  return version.split('.')[0] === member.split('.')[0]
    ? warn('version', say('join.version-differs', params))
    : block('version', say('join.version-major', params))
}

function reachChecks({ name: node, reaches, reached }: JoiningNodeReadings, peer: string): RunCheck[] {
  const ways = [
    { id: 'reaches', from: node, to: peer, is: reaches },
    { id: 'reached', from: peer, to: node, is: reached },
  ]
  return ways.map(({ id, from, to, is }) =>
    is === null
      ? warn(id, say('join.reach-unknown', { from, to }))
      : is
        ? ok(id, say('join.reach', { from, to }))
        : block(id, say('join.reach-not', { from, to })),
  )
}

function linkChecks(joining: JoiningNodeReadings, readings: JoinReadings): RunCheck[] {
  const node = joining.name
  return chooseJoinLinks(joining, readings).map(({ number, own, member }) => {
    const id = `link${number}`
    if (!own) return block(id, say('join.link-missing', { node, number, member }))
    const user = readings.members.find(({ links }) => Object.values(links).includes(own.address))
    const params = { node, number, address: own.address, on: own.on }
    if (user) return block(id, say('join.link-taken', { ...params, member: user.name }))
    return own.changes ? warn(id, say('cluster.link-changes', params)) : ok(id, say('cluster.link-fits', params))
  })
}
