import type { ReactNode } from 'react'
import { sanitizeInlineName } from '../clean-text.ts'
import { cx } from '../cx.ts'
import { UntrustedText } from '../UntrustedText.tsx'
import { useWindowTitle } from './PageHead.tsx'

export type HeadValue = {
  label: string
  value: ReactNode
  /** Also shown on phones, which have room for two values. */
  onPhone?: boolean
}

type Props = {
  name: string
  state: ReactNode
  /** Up to three buttons and the menu. */
  actions: ReactNode
  /** Up to six key values. */
  values: readonly HeadValue[]
}

/** The header of a guest, node or storage. It stays in place while the tabs below it change. */
export function ObjectHead({ name, state, actions, values }: Props) {
  useWindowTitle(sanitizeInlineName(name, 63))
  return (
    <div className="pb-3">
      <div className="grid items-end gap-x-6 gap-y-3 md:grid-cols-[minmax(0,1fr)_auto]">
        <div className="flex min-w-0 flex-wrap items-baseline gap-x-3.5">
          <h1
            className="text-3xl leading-tight font-medium tracking-tight wrap-anywhere focus:shadow-none"
            tabIndex={-1}
          >
            <UntrustedText text={name} max={63} />
          </h1>
          <div className="text-sm text-ink-2">{state}</div>
        </div>
        <div className="min-h-control max-sm:min-h-14.5">{actions}</div>
      </div>
      <dl className="mt-4.5 flex flex-wrap gap-x-11 gap-y-2 max-xl:gap-x-7 max-sm:mt-3.5 max-sm:grid max-sm:grid-cols-2 max-sm:gap-x-4 max-sm:pb-1">
        {values.map(({ label, value, onPhone = false }) => (
          <div key={label} className={cx('min-w-0', !onPhone && 'max-sm:hidden')}>
            <dt className="text-xs text-ink-3">{label}</dt>
            <dd className="flex min-h-6.5 flex-wrap items-center gap-x-1.5 wrap-anywhere">{value}</dd>
          </div>
        ))}
      </dl>
    </div>
  )
}
