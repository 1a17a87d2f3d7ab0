import type { RebuildSummary } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useClusterId } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { translateRunMessage } from '../../../runs/index.ts'
import { FoldedSection, ResultColumn, sanitizeInlineName, UntrustedText } from '../../../ui/index.ts'

function placeOf(key: string, cluster: string, node: string) {
  if (/-(?:passwords|tokens)$/.test(key)) return paths.cluster(cluster, 'users')
  if (/-(?:network|cards)$/.test(key)) return paths.node(cluster, node, 'network')
  if (key.endsWith('-dns')) return paths.node(cluster, node, 'system')
  if (key.endsWith('-ha')) return paths.cluster(cluster, 'ha')
  return key.includes('-firewall') ? paths.cluster(cluster, 'firewall') : null
}

export function TodoList({ node, todo }: Pick<RebuildSummary, 'todo'> & { node: string }) {
  const t = useT()
  const cluster = useClusterId()
  const lines = todo.map((says) => {
    const place = placeOf(says.key, cluster, node)
    const action = place && (
      <Link {...place} className="link-action tap whitespace-nowrap">
        {t('rebuild:open')}
      </Link>
    )
    return { text: translateRunMessage(t, says), action }
  })
  return <ResultColumn label={t('rebuild:byHand')} lines={lines} />
}

export function FileDifferences({ files }: Pick<RebuildSummary, 'files'>) {
  const t = useT()
  if (files.length === 0) return null
  return (
    <FoldedSection label={t('rebuild:files')} small={t('rebuild:filesSmall', { count: files.length })}>
      <p className="text-sm text-ink-2">{t('rebuild:filesWhy')}</p>
      {files.map(({ path, lines, isCompared }) => (
        <div key={path} className="pt-3 text-sm">
          <UntrustedText text={path} max={200} mono />{' '}
          <span className="text-xs text-ink-3">{t(isCompared ? 'rebuild:fileLacks' : 'rebuild:fileUnread')}</span>
          <pre className="mt-1 rounded-md bg-sunk p-3 font-mono text-xs wrap-anywhere whitespace-pre-wrap">
            {lines.map((line) => sanitizeInlineName(line, 2000)).join('\n')}
          </pre>
        </div>
      ))}
    </FoldedSection>
  )
}
