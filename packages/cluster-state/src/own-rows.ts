import { type NodeAnswer, quorateOf } from './quorum.ts'
import type { PveResource, PveStatusRow } from '@steward/pve-format'

type Asked = {
  /** The first one is from the node whose view is used. */
  answers: readonly NodeAnswer[]
  status: readonly PveStatusRow[] | null
}

/**
 * A node that has lost the others and answers Steward still reports its own state and guests; the others' data about it
 * is outdated. A guest that was recovered on another node since is reported by that node. `selfReported`: which of the nodes is
 * cut off, and which still has quorum.
 */
export function withOwnRows(resources: readonly PveResource[], { answers, status }: Asked) {
  const selfReported = new Map<string, 'online' | 'cut-off'>()
  const lost = new Set((status ?? []).filter((row) => row.type === 'node' && !row.online).map((row) => row.name))
  const own = new Map(
    answers.flatMap((answer) => (answer.resources && lost.has(answer.node) ? [[answer.node, answer] as const] : [])),
  )
  if (own.size === 0) return { resources, selfReported }
  for (const answer of own.values()) selfReported.set(answer.node, quorateOf(answer) ? 'online' : 'cut-off')
  const [viewer] = answers
  if (viewer && quorateOf(viewer) === false && [...selfReported.values()].includes('online'))
    selfReported.set(viewer.node, 'cut-off')
  const elsewhere = new Set(resources.flatMap(({ vmid, node }) => (vmid && !own.has(node ?? '') ? [vmid] : [])))
  const rows = [...own.values()].flatMap((answer) =>
    (answer.resources ?? []).filter(({ node, vmid }) => node === answer.node && !(vmid && elsewhere.has(vmid))),
  )
  return { resources: [...resources.filter(({ node }) => !own.has(node ?? '')), ...rows], selfReported }
}
