import type { SpaceReport } from '@steward/contracts'
import { formatSize } from '../../format/index.ts'
import { useT } from '../../messages/index.ts'
import { translateRunMessage } from '../../runs/index.ts'

type Props = { lines: SpaceReport['growth']; empty?: string; isChange?: boolean }

export function SizeList({ lines, empty, isChange = false }: Props) {
  const t = useT()
  return (
    <ul className="text-sm *:border-t *:border-line *:py-2">
      {lines.length === 0 && <li className="text-ink-2">{empty}</li>}
      {lines.map(({ title, detail, bytes }) => (
        <li key={JSON.stringify([title, detail])} className="flex justify-between gap-4">
          <span className="min-w-0 wrap-anywhere">
            {translateRunMessage(t, title)}{' '}
            <span className="block text-xs text-ink-3">{translateRunMessage(t, detail)}</span>
          </span>
          <span className="whitespace-nowrap tabular-nums">
            {isChange && (bytes < 0 ? '−' : '+')}
            {formatSize(Math.abs(bytes))}
          </span>
        </li>
      ))}
    </ul>
  )
}
