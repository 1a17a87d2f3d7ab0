import type { ReactNode } from 'react'
import { useT } from '../../messages/index.ts'
import { cx, Icon } from '../../ui/index.ts'

const marks = {
  done: 'border-ink bg-ink text-on-ink',
  now: 'border-2 border-accent font-semibold text-accent',
  wait: 'border-line-control text-ink-2',
}
const titles = { done: '', now: 'text-lg sm:text-xl', wait: 'text-ink-2' }

type Props = { number: number; state: keyof typeof marks; title: string; note?: string; children?: ReactNode }

/** One step on the line of a repair. On phones only the current step keeps its note, and has the whole width. */
export function RepairStep({ number, state, title, note, children }: Props) {
  const t = useT()
  return (
    <li
      aria-current={state === 'now' ? 'step' : undefined}
      className="group relative grid grid-cols-[1.375rem_minmax(0,1fr)] gap-x-3 pb-5 last:pb-0 max-sm:pb-2.5"
    >
      <span className="absolute start-2.5 top-7 bottom-1 w-px bg-line-2 group-last:hidden max-sm:hidden" />
      <span className={cx('grid size-5.5 place-items-center rounded-md border text-xs', marks[state])}>
        {state === 'done' ? (
          <span role="img" aria-label={t('run:state-succeeded')}>
            <Icon name="check" size={12} />
          </span>
        ) : (
          number
        )}
      </span>
      <h3 className={cx('leading-5.5 font-medium wrap-anywhere', titles[state])}>{title}</h3>
      {note !== undefined && (
        <p
          className={cx(
            'col-start-2 text-sm max-sm:col-span-full',
            state === 'now' ? 'pt-2 text-ink-2' : 'text-ink-3 max-sm:hidden',
          )}
        >
          {note}
        </p>
      )}
      <div className="col-start-2 grid grid-cols-1 gap-3 pt-2.5 text-sm empty:hidden max-sm:col-span-full">
        {children}
      </div>
    </li>
  )
}
