import type { RunCheck, TranslatableMessage } from '@steward/contracts'
import { configuredMemoryMib, type ConfigValues } from '@steward/pve-format'
import { hasSnippet, snippetVolumes } from '../../cloud-init/snippet.ts'
import { block, listChecks, inform, warn } from '../../define-runbook.ts'
import { checkEffect } from '../../effects/check.ts'
import { createSafetyContext } from '../../effects/result.ts'
import type { GuestNow, PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import type { ClonesRequest } from './clones-form.ts'
import { allStoragesUsed } from './linked.ts'
import { spreadByMemory } from './spread.ts'
import { readNetworkCardProblems } from '../../shared/guest/network-devices.ts'

export type Placement = {
  /** The node of each clone, if they are spread. */
  nodes: string[]
  /** Nodes on which the clones could not start. */
  leftOut: string[]
  /** Nodes with less free memory than their clones may use. */
  short: string[]
  /** Other nodes that can read all of the source's snippets. */
  withSnippets: string[]
  /** Why not even the source's node can start the clones. */
  obstacle?: TranslatableMessage
}
export const notPlaced: Placement = { nodes: [], leftOut: [], short: [], withSnippets: [] }

export async function readPlacement(
  wanted: ClonesRequest,
  source: GuestNow,
  config: ConfigValues,
  pve: PveReader,
): Promise<Placement> {
  const { spread, target, count, memory, cores, storage, nodes: chosen } = wanted
  if (!spread && target === undefined) return notPlaced
  const all = await pve.cluster.nodes()
  const withSnippets: string[] = []
  for (const { name, isMember } of all)
    if (isMember && name !== source.node && (spread || name === target) && (await hasSnippets(name, config, pve)))
      withSnippets.push(name)
  if (!spread) return { ...notPlaced, withSnippets }

  const values = { ...config, ...(cores !== undefined && { cores: String(cores) }) }
  const needed = [...allStoragesUsed(config), ...(storage === undefined ? [] : [storage])]
  const able: (typeof all)[number][] = []
  for (const node of all) {
    const isReachable =
      node.name === source.node || (withSnippets.includes(node.name) && (await shares(node.name, needed, pve)))
    if (isReachable && !node.maintenance && !(await startObstacle({ ...source, node: node.name }, values, pve)))
      able.push(node)
  }
  const isAble = (name: string) => able.some((node) => node.name === name)
  const bytes = Number(memory ?? configuredMemoryMib(config)) * 1024 ** 2
  // Free memory changes all the time, but the confirmed plan must stay the same.
  const nodes = chosen?.length === count && chosen.every(isAble) ? chosen : spreadByMemory(able, { count, bytes })
  const short = able.filter(
    ({ name, memoryFree }) => nodes.filter((node) => node === name).length * bytes > (memoryFree ?? 0),
  )
  const obstacle = able.length === 0 ? await startObstacle(source, values, pve) : null
  return {
    ...(obstacle && { obstacle }),
    nodes,
    withSnippets,
    short: short.map(({ name }) => name),
    leftOut: all.map(({ name }) => name).filter((name) => !isAble(name)),
  }
}

async function shares(node: string, storages: readonly string[], pve: PveReader): Promise<boolean> {
  const rows = await pve.storage.on(node)
  return storages.every((id) => rows.some(({ storage, shared, active }) => storage === id && shared && active))
}

async function hasSnippets(node: string, { cicustom }: ConfigValues, pve: PveReader): Promise<boolean> {
  for (const volid of snippetVolumes(cicustom))
    if (!(await shares(node, volid.split(':', 1), pve)) && !(await hasSnippet(pve, node, volid))) return false
  return true
}

async function startObstacle(
  guest: GuestNow,
  values: ConfigValues,
  pve: PveReader,
): Promise<TranslatableMessage | null> {
  const { node } = guest
  // A missing bridge only warns in other plans, because it may be defined in a file that PVE does not read.
  const card = (await readNetworkCardProblems(values, guest, pve)).find(({ unchecked }) => !unchecked)
  if (card) return card.says
  const { checks } = await checkEffect(
    { kind: 'starts-guest', node, guest: null, config: { values } },
    createSafetyContext(pve),
  )
  return checks.find(({ level }) => level === 'block')?.says ?? null
}

export function placementChecks({ spread }: ClonesRequest, { nodes, leftOut, short, obstacle }: Placement): RunCheck[] {
  if (!spread) return []
  if (nodes.length === 0)
    return listChecks(block('spread', say('clone.spread-none')), obstacle && warn('obstacle', obstacle))
  const shown = [...Map.groupBy(nodes, (node) => node)].map(([node, { length }]) => `${node} (${length})`)
  return listChecks(
    inform('spread', say('clone.spread-over', { nodes: shown.join(', ') })),
    leftOut.length > 0 && warn('left-out', say('clone.spread-left-out', { nodes: leftOut.join(', ') })),
    short.length > 0 && warn('memory', say('clone.spread-short', { nodes: short.join(', ') })),
  )
}
