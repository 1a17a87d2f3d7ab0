import type { ShutdownSummary } from '@steward/contracts'
import type { Locale } from '@steward/messages'
import { formatDuration } from '../../format/index.ts'
import type { T } from '../../messages/index.ts'
import { sanitizeInlineName } from '../../ui/index.ts'

export type StopStage = ShutdownSummary['stops'][number]

const maxNamed = 3

export const joinNames = (names: readonly string[]): string => names.map((name) => sanitizeInlineName(name)).join(', ')

export const totalSecOf = (stops: readonly StopStage[], time: 'expectedSec' | 'worstSec'): number =>
  stops.reduce((sum, stage) => sum + stage[time], 0)

/** An estimate, which would look exact with its seconds. */
export const formatEstimate = (seconds: number, locale: Locale): string =>
  formatDuration(seconds < 60 ? seconds : Math.round(seconds / 60) * 60, locale, true)

/** What a stage shuts down, and a note on it. */
export function stageTextOf({ kind, names }: StopStage, ownNode: string | null, t: T): { name: string; note: string } {
  const isShort = names.length <= maxNamed
  switch (kind) {
    case 'ha':
    case 'ceph':
      return { name: t(`power:stage-${kind}`), note: t(`power:stageWhy-${kind}`) }
    case 'boot-flags':
      return { name: t('power:stage-held'), note: t('power:stageWhy-held', { count: names.length }) }
    case 'guests':
      return { name: isShort ? joinNames(names) : t('power:guests', { count: names.length }), note: '' }
    case 'nodes':
      return {
        name: isShort ? joinNames(names) : t('power:nodes', { count: names.length }),
        note: ownNode !== null && names.includes(ownNode) ? t('power:ownNode', { node: ownNode }) : '',
      }
  }
}

/** Such as “12 guests and 3 nodes”. */
export const scopeOf = ({ guests, nodes }: ShutdownSummary, t: T): { guests: string; nodes: string } => ({
  guests: t('power:guests', { count: guests }),
  nodes: t('power:nodes', { count: nodes.length }),
})

export const planHeadlineOf = (summary: ShutdownSummary, t: T, locale: Locale): { head: string; lead: string } => ({
  head: t('power:planHead', scopeOf(summary, t)),
  lead: t('power:planLead', { time: formatEstimate(totalSecOf(summary.stops, 'expectedSec'), locale) }),
})
