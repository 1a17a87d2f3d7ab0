import type { NodeRow } from '@steward/contracts'
import type { T } from '../messages/index.ts'
import { type StateDisplay, unknownReasonLabel } from './guest-state.ts'

type Judged = Pick<NodeRow, 'state' | 'unknown' | 'ghost' | 'maintenance' | 'stalledSince'>

export function nodeStateDisplay(node: Judged, t: T): StateDisplay {
  const reason = node.unknown === null ? null : unknownReasonLabel(node.unknown, t)
  if (node.ghost) return { mark: 'warn', tone: 'warn', word: t('facts:nodeGhost'), reason }
  if (node.state === 'offline' && node.unknown === 'node-silent')
    return { mark: 'critical', tone: 'critical', word: t('facts:why-node-silent'), reason: null }
  if (node.state === 'offline')
    return { mark: 'critical', tone: 'critical', word: t('facts:node-offline'), reason: null }
  if (node.state === 'cut-off') return { mark: 'critical', tone: 'critical', word: t('facts:node-cut-off'), reason }
  if (node.unknown === 'starting') return { mark: 'busy', tone: 'plain', word: t('facts:nodeStarting'), reason: null }
  if (node.state === 'unknown') return { mark: 'unknown', tone: 'unknown', word: t('facts:node-unknown'), reason }
  if (node.stalledSince !== null || node.unknown === 'statistics-stalled')
    return { mark: 'warn', tone: 'warn', word: t('facts:nodeStalled'), reason: null }
  if (node.maintenance) return { mark: 'frozen', tone: 'frozen', word: t('facts:nodeMaintenance'), reason }
  return { mark: 'ok', tone: 'plain', word: t('facts:node-online'), reason }
}
