import { type ReactNode, useId } from 'react'

export const threeColumnsClass = 'grid grid-cols-1 gap-x-6 gap-y-3 md:grid-cols-3 xl:gap-x-10'

/** A titled column of the overview. `action`: a link at the end of the title's line. */
export function OverviewColumn({
  label,
  action,
  children,
}: {
  label: string
  action?: ReactNode
  children: ReactNode
}) {
  const id = useId()
  return (
    <section aria-labelledby={id} className="min-w-0 text-sm">
      <div className="flex min-h-8 items-center justify-between gap-x-4">
        <h2 id={id} className="font-semibold">
          {label}
        </h2>
        {action}
      </div>
      {children}
    </section>
  )
}
