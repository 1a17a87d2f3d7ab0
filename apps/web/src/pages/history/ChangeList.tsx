import type { PastChange } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useNow } from '../../api/index.ts'
import { useClusterId, useStorages } from '../../facts/index.ts'
import { formatMoment } from '../../format/index.ts'
import { useSpeech } from '../../messages/index.ts'
import { sayChange } from '../../past/index.ts'
import { paths } from '../../routes/index.ts'
import { Quote } from '../../ui/index.ts'

export function ChangeList({ changes }: { changes: readonly PastChange[] }) {
  const { t, locale } = useSpeech()
  const now = useNow()
  return (
    <ul className="text-sm">
      {changes.map((change) => (
        <li
          key={`${change.kind} ${change.id} ${change.what} ${change.from} ${change.at}`}
          className="grid grid-cols-[minmax(0,1fr)_auto] items-baseline gap-x-4 py-1 max-sm:min-h-touch"
        >
          <span className="wrap-anywhere">
            <Named change={change} /> <span className="text-ink-2">{sayChange(change, t)}</span>
          </span>
          <time className="text-ink-3">{formatMoment(change.at, locale, now)}</time>
        </li>
      ))}
    </ul>
  )
}

function Named({ change: { kind, id, name } }: { change: PastChange }) {
  const cluster = useClusterId()
  const storages = useStorages().rows
  // A shared storage is kept by its name, and shown on one of its nodes.
  const storage = kind === 'storage' ? storages.find((row) => row.id === id || row.storage === id) : undefined
  const link =
    kind === 'guest'
      ? paths.guest(cluster, id)
      : kind === 'node'
        ? paths.node(cluster, id)
        : storage && paths.storage(cluster, storage.node, storage.storage)
  const shown = <Quote text={name} max={63} />
  return link ? (
    <Link {...link} className="link-quiet font-medium">
      {shown}
    </Link>
  ) : (
    <b className="font-medium">{shown}</b>
  )
}
