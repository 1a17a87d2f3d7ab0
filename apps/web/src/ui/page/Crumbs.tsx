import type { ReactNode } from 'react'

/** Breadcrumbs above a page's headline. */
export function Crumbs({ label, children }: { label: string; children: ReactNode }) {
  return (
    <nav
      aria-label={label}
      data-crumbs
      className="mb-2 flex min-h-6.5 flex-wrap items-center gap-1.5 text-sm text-ink-3 [&_a]:tap [&_a]:hover:underline"
    >
      {children}
    </nav>
  )
}

/** Chinese headlines break between clauses, never inside one; a name breaks at its hyphens only where it is longer than a line. */
export function HeadlineClauses({ text }: { text: string }) {
  return text.split(/(?<=[，。；：])/).map((clause, index) => (
    // oxlint-disable-next-line react/no-array-index-key -- the clauses of one sentence have no identity but their place
    <span key={index} className="inline-block">
      {clause.split(/(\b[a-z0-9]+(?:-[a-z0-9]+)+\b[,:;.]?)/).map((segment, place) =>
        place % 2 === 1 ? (
          // oxlint-disable-next-line react/no-array-index-key -- as above
          <span key={place} className="inline-block max-w-full">
            {segment}
          </span>
        ) : (
          segment
        ),
      )}
    </span>
  ))
}
