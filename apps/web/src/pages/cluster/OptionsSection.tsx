import { useQuery } from '@tanstack/react-query'
import { pveQuery } from '../../api/index.ts'
import { PveQueryBoundary, clusterAuditPermission, useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { KeyValues, UntrustedText, Section } from '../../ui/index.ts'

/** PVE's own keys: each option is a property string of its own, so they are shown as they are. */
export function OptionsSection({ name }: { name: string | null }) {
  const t = useT()
  const cluster = useClusterId()
  const options = useQuery({ ...pveQuery(cluster, 'clusterOptions', {}), staleTime: 60_000 })
  return (
    <Section label={t('cluster:options')} small={t('cluster:optionsSmall')}>
      <PveQueryBoundary query={options} right={clusterAuditPermission}>
        {(data) => {
          const set = Object.entries(data).flatMap(([key, value]) => {
            const text = sayValue(value)
            return text === '' ? [] : [{ label: key, value: <UntrustedText text={text} max={400} mono /> }]
          })
          const known =
            name === null ? [] : [{ label: t('cluster:name'), value: <UntrustedText text={name} max={63} /> }]
          if (set.length + known.length === 0) return <p className="text-sm text-ink-2">{t('cluster:optionsNone')}</p>
          return <KeyValues rows={[...known, ...set]} />
        }}
      </PveQueryBoundary>
    </Section>
  )
}

function sayValue(value: unknown): string {
  if (typeof value === 'string') return value.trim()
  if (typeof value === 'number' || typeof value === 'boolean') return String(value)
  if (Array.isArray(value)) return value.map(sayValue).join(', ')
  if (typeof value !== 'object' || value === null) return ''
  return Object.entries(value)
    .map(([key, inner]) => `${key}=${sayValue(inner)}`)
    .join(', ')
}
