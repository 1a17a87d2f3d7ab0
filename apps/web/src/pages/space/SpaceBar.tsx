import type { SpaceReport } from '@steward/contracts'
import { formatSize } from '../../format/index.ts'
import { useT } from '../../messages/index.ts'
import { cx } from '../../ui/index.ts'

const shades = ['bg-ink', 'bg-ink-3', 'bg-line-2', 'bg-ink-2', 'bg-ink-off']
const hatched = 'bg-[repeating-linear-gradient(135deg,var(--color-ink-3)_0_1px,transparent_1px_4px)]'
const remainders = new Set(['other', 'system', 'unmeasured'])

/** The whole size, divided by kind. The legend has the same order, and all the figures. */
export function SpaceBar({ report: { parts, used, free } }: { report: SpaceReport }) {
  const t = useT()
  const segments = [
    ...parts.map((part, index) => ({
      ...part,
      fill: remainders.has(part.kind) ? hatched : shades[index % shades.length],
    })),
    { kind: 'free', bytes: free, fill: 'border border-line-2' } as const,
  ]
  return (
    <>
      <div className="flex h-5.5 gap-0.5 forced-color-adjust-none" aria-hidden>
        {segments.map(
          ({ kind, bytes, fill }) =>
            bytes > 0 && (
              <span
                key={kind}
                className={cx('min-w-0.5 rounded-[1px]', fill)}
                style={{ width: `${(bytes / (used + free)) * 100}%` }}
              />
            ),
        )}
      </div>
      <ul className="flex flex-wrap gap-x-7 gap-y-1 pt-2.5 text-sm max-sm:gap-x-4">
        {segments.map(({ kind, bytes, fill }) => (
          <li key={kind} className="flex items-center gap-1.75">
            <span className={cx('size-2.5 shrink-0 rounded-[1px] forced-color-adjust-none', fill)} />
            <span className="text-ink-2">{t(`space:kind.${kind}`)}</span>{' '}
            <b className="font-medium whitespace-nowrap">{formatSize(bytes)}</b>
          </li>
        ))}
      </ul>
    </>
  )
}
