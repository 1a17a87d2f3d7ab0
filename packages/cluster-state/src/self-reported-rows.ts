import { type NodeClusterView, reportedQuorate } from './quorum.ts'
import type { PveResource, PveStatusRow } from '@steward/pve-format'

type RequestOptions = {
  /** The first answer is from the node whose view is used. */
  answers: readonly NodeClusterView[]
  status: readonly PveStatusRow[] | null
}

/**
 * Replaces the outdated rows of an isolated node with what that node itself reports to Steward. A guest that has since
 * been recovered on another node keeps that node's row. `selfReported` says which nodes are cut off and which still
 * have quorum.
 */
export function withSelfReportedRows(resources: readonly PveResource[], { answers, status }: RequestOptions) {
  const selfReported = new Map<string, 'online' | 'cut-off'>()
  const lost = new Set((status ?? []).filter((row) => row.type === 'node' && !row.online).map((row) => row.name))
  const own = new Map(
    answers.flatMap((answer) => (answer.resources && lost.has(answer.node) ? [[answer.node, answer] as const] : [])),
  )
  if (own.size === 0) return { resources, selfReported }
  for (const answer of own.values()) selfReported.set(answer.node, reportedQuorate(answer) ? 'online' : 'cut-off')
  const [viewer] = answers
  if (viewer && reportedQuorate(viewer) === false && [...selfReported.values()].includes('online'))
    selfReported.set(viewer.node, 'cut-off')
  const elsewhere = new Set(resources.flatMap(({ vmid, node }) => (vmid && !own.has(node ?? '') ? [vmid] : [])))
  const rows = [...own.values()].flatMap((answer) =>
    (answer.resources ?? []).filter(({ node, vmid }) => node === answer.node && !(vmid && elsewhere.has(vmid))),
  )
  return { resources: [...resources.filter(({ node }) => !own.has(node ?? '')), ...rows], selfReported }
}
