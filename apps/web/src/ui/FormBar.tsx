import type { ReactNode } from 'react'
import { cx } from './cx.ts'

/** The buttons of a long form, which stay in sight. `indented`: the form's first column lists its steps. */
export function FormBar({ indented = false, children }: { indented?: boolean; children: ReactNode }) {
  return (
    <div
      className={cx(
        'sticky bottom-0 z-3 col-span-full flex flex-wrap items-center gap-2 border-t border-line-2 bg-ground py-3.5 max-lg:bottom-14.5 max-sm:py-2',
        indented && 'md:col-start-2',
      )}
    >
      {children}
    </div>
  )
}
