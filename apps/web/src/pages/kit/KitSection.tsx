import type { ReactNode } from 'react'

/** A titled group of components in the gallery. */
export function KitSection({ name, children }: { name: string; children: ReactNode }) {
  return (
    <div className="grid gap-3 border-t border-line py-4">
      <h2 className="text-xs text-ink-3">{name}</h2>
      {children}
    </div>
  )
}

/** The classes for components shown side by side. */
export const galleryRowClass = 'flex flex-wrap items-center gap-3'
