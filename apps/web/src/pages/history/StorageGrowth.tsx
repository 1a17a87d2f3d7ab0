import type { RecentEvents } from '@steward/contracts'
import { formatPercent, formatSize } from '../../format/index.ts'
import { useT } from '../../messages/index.ts'
import { UntrustedText } from '../../ui/index.ts'

export function StorageGrowth({ storages }: Pick<RecentEvents, 'storages'>) {
  const t = useT()
  return (
    <ul className="text-sm">
      {storages.map(({ id, name, before, now, max }) => (
        <li key={id} className="py-1">
          <b className="font-medium">
            <UntrustedText text={name} max={63} />
          </b>{' '}
          <span className="text-ink-2">
            {t(now > before ? 'history:grown' : 'history:shrunk', {
              size: formatSize(Math.abs(now - before)),
              percent: max === null ? '?' : formatPercent(now / max),
            })}
          </span>
        </li>
      ))}
    </ul>
  )
}
