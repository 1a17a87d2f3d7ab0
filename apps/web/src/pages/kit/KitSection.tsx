import type { ReactNode } from 'react'

/** Some parts of the kit under their names. */
export function KitSection({ name, children }: { name: string; children: ReactNode }) {
  return (
    <div className="grid gap-3 border-t border-line py-4">
      <h2 className="text-xs text-ink-3">{name}</h2>
      {children}
    </div>
  )
}

/** For parts side by side. */
export const row = 'flex flex-wrap items-center gap-3'
