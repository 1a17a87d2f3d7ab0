import type { NodeRow } from '@steward/contracts'
import { nodeVerdict, type NodeFacts } from '@steward/verdicts'
import type { T } from '../messages/index.ts'
import { type StateDisplay, unknownReasonLabel } from './guest-state.ts'

type Judged = NodeFacts & Pick<NodeRow, 'maintenance' | 'stalledSince'>

export function nodeStateDisplay(node: Judged, t: T): StateDisplay {
  const reason = node.unknown === null ? null : unknownReasonLabel(node.unknown, t)
  const verdict = nodeVerdict(node)
  if (verdict.reason === 'shut-down') return { mark: 'warn', tone: 'warn', word: t('facts:nodeShutDown'), reason: null }
  if (verdict.reason === 'removed') return { mark: 'warn', tone: 'warn', word: t('facts:nodeGhost'), reason }
  if (verdict.reason === 'silent')
    return { mark: 'critical', tone: 'critical', word: t('facts:why-node-silent'), reason: null }
  if (verdict.reason === 'offline')
    return { mark: 'critical', tone: 'critical', word: t('facts:node-offline'), reason: null }
  if (verdict.reason === 'cut-off') return { mark: 'critical', tone: 'critical', word: t('facts:node-cut-off'), reason }
  if (verdict.reason === 'starting') return { mark: 'busy', tone: 'plain', word: t('facts:nodeStarting'), reason: null }
  if (verdict.isMember === null) return { mark: 'unknown', tone: 'unknown', word: t('facts:node-unknown'), reason }
  if (node.stalledSince !== null || node.unknown === 'statistics-stalled')
    return { mark: 'warn', tone: 'warn', word: t('facts:nodeStalled'), reason: null }
  if (node.maintenance) return { mark: 'frozen', tone: 'frozen', word: t('facts:nodeMaintenance'), reason }
  return { mark: 'ok', tone: 'plain', word: t('facts:node-online'), reason }
}
