import type { RunCheck } from '@steward/contracts'
import type { StoredSettings } from '@steward/pve-format'
import { offering, warn, type NextRun } from '../define-runbook.ts'
import { readNetwork } from '../shared/node/network.ts'
import type { PveReader } from '../pve-reader.ts'
import { interfaceNamesIn, isAddressMethodKey, linesOfNetwork } from '../revert/network.ts'
import type { SettingLines } from '../shared/revert-input.ts'
import { say } from '../say.ts'

/** The settings of each node's network. */
export type NetworksByNode = Readonly<Record<string, StoredSettings>>
/** The input of the run that reverts a node's network. */
export type ChangedNetwork = { node: string; lines: SettingLines; replaced: SettingLines }

/**
 * The network settings in use on a node. Only read for a user who may change the network and see all bridges: a hidden
 * one would later count as new. While changes are pending, PVE lists the settings that they would lead to, so such a
 * node is not recorded.
 */
async function inUseOn(node: string, pve: PveReader): Promise<StoredSettings | null> {
  const seesBridges = ['SDN.Audit', 'SDN.Use'].some((right) => pve.may('/sdn/zones/localnetwork', right))
  if (!seesBridges || !pve.may(`/nodes/${node}`, 'Sys.Modify')) return null
  const { online, changes, interfaces } = await readNetwork(node, pve)
  return online && changes === null ? linesOfNetwork(interfaces) : null
}

export async function recordNetworks(nodes: readonly string[], pve: PveReader): Promise<NetworksByNode> {
  const read = await Promise.all(
    [...new Set(nodes)].toSorted().map(async (node) => ({ node, settings: await inUseOn(node, pve) })),
  )
  return Object.fromEntries(read.flatMap(({ node, settings }) => (settings ? [[node, settings]] : [])))
}

/** The networks that differ from what the save point has recorded. */
export async function changedNetworks(marked: NetworksByNode, pve: PveReader): Promise<ChangedNetwork[]> {
  return Object.entries(await recordNetworks(Object.keys(marked), pve)).flatMap(([node, now]) => {
    const then = marked[node] ?? {}
    // Earlier releases did not record how an interface gets its address.
    const hasMethods = Object.keys(then).some(isAddressMethodKey)
    const keys = Object.keys({ ...then, ...now }).filter(
      (key) => then[key] !== now[key] && (hasMethods || !isAddressMethodKey(key)),
    )
    const linesOf = (settings: StoredSettings) => Object.fromEntries(keys.map((key) => [key, settings[key] ?? null]))
    return keys.length === 0 ? [] : [{ node, lines: linesOf(then), replaced: linesOf(now) }]
  })
}

/**
 * Suggests reverting a network in a separate run, because applying it can cut off its node and needs the user's
 * confirmation.
 */
export const suggestNetworkRevert = (input: ChangedNetwork): NextRun => ({
  runbook: 'network-put-back',
  input,
  title: say('put-back.title-network', { node: input.node }),
})

export const changedNetworkCheck = (input: ChangedNetwork): RunCheck => ({
  ...warn(
    `network-${input.node}`,
    say('savepoint.network-changed', { node: input.node, names: interfaceNamesIn(input.lines).join(', ') }),
  ),
  ...offering('network-changed'),
  instead: { runbook: 'network-put-back', input },
})
