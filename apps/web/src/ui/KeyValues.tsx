import { Fragment, type ReactNode } from 'react'

/** A definition list: label, value, and PVE's own key in monospace. */
export function KeyValues({ rows }: { rows: readonly { label: string; value: ReactNode; raw?: string }[] }) {
  return (
    <dl className="grid grid-cols-[6.5rem_minmax(0,1fr)] text-sm sm:grid-cols-[minmax(8.5rem,auto)_minmax(0,1fr)_auto]">
      {rows.map(({ label, value, raw }, index) => {
        const cell = index === 0 ? 'py-1.75' : 'border-t border-line py-1.75'
        return (
          // oxlint-disable-next-line react/no-array-index-key -- two may have the same label; they keep their places
          <Fragment key={index}>
            <dt className={`${cell} pe-4 wrap-anywhere text-ink-3`}>{label}</dt>
            <dd className={`${cell} min-w-0 wrap-anywhere`}>{value}</dd>
            <dd className={`${cell} max-w-104 ps-4 text-end font-mono text-xs wrap-anywhere text-ink-3 max-sm:hidden`}>
              {raw}
            </dd>
          </Fragment>
        )
      })}
    </dl>
  )
}
