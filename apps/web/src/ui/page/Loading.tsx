import { useEffect, useState } from 'react'
import { useT } from '../../messages/index.ts'
import { cx } from '../cx.ts'

const widths = ['w-[55%]', 'w-4/5', 'w-[30%]']

/**
 * A loading placeholder: empty for 300 ms to avoid flicker, then a skeleton, and after a second a note of what is being
 * loaded.
 */
export function Loading({ what, rows = 3 }: { what?: string; rows?: number }) {
  const t = useT()
  const [phase, setPhase] = useState<'nothing' | 'outline' | 'word'>('nothing')
  useEffect(() => {
    const first = setTimeout(setPhase, 300, 'outline')
    const second = setTimeout(setPhase, 1000, 'word')
    return () => {
      clearTimeout(first)
      clearTimeout(second)
    }
  }, [])
  return (
    <div aria-busy="true" className="grid gap-5 py-3">
      {phase !== 'nothing' &&
        Array.from({ length: rows }, (_, row) => (
          <span key={row} className={cx('h-2.5 animate-breathe rounded-[1px] bg-line', widths[row % 3])} />
        ))}
      {phase === 'word' && (
        <p className="text-xs text-ink-3" role="status">
          {what ?? t('asking')}
        </p>
      )}
    </div>
  )
}
