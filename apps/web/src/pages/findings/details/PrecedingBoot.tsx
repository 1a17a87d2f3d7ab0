import type { FindingRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useNow } from '../../../api/index.ts'
import { useClusterId, useNodes } from '../../../cluster/index.ts'
import { formatDateTime } from '../../../format/index.ts'
import { useLocale } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'

const withinSec = 86_400

/** A boot changes what no setting shows: the kernel, the names of devices, and what is mounted. */
export function usePrecedingBoot({ explanation, since }: FindingRow) {
  const source = explanation?.source
  const node = useNodes().rows.find(({ name }) => source?.kind === 'task' && name === source.node)
  if (!node?.startedAt || node.startedAt > since || since - node.startedAt > withinSec) return null
  return { name: node.name, startedAt: node.startedAt }
}

export function PrecedingBoot(node: { name: string; startedAt: number }) {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const now = useNow()
  return (
    <p className="border-t border-line py-1.75 text-sm wrap-anywhere">
      <Link {...paths.node(cluster, node.name)} className="tap link-quiet">
        {t('causes:nodeBooted', { node: node.name })}
      </Link>
      <span className="block text-xs text-ink-3">{formatDateTime(node.startedAt, locale, now)}</span>
    </p>
  )
}
