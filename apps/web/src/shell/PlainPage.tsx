import type { ReactNode } from 'react'
import { Logo } from '../ui/index.ts'
import { LanguageChoice, ThemeChoice } from './Appearance.tsx'
import { pagePaddingClass } from './PageErrorBoundary.tsx'

function Bar({ children, end }: { children: ReactNode; end: ReactNode }) {
  return (
    <header className="sticky top-0 z-5 flex h-13 items-center gap-6 border-b border-line bg-ground px-gutter max-lg:gap-4 max-sm:gap-3">
      {children}
      <div className="ms-auto flex items-center gap-4 text-sm whitespace-nowrap text-ink-3">{end}</div>
    </header>
  )
}

const brandClass = 'tap flex items-center gap-2 font-semibold tracking-[-0.01em]'

/** The frame of pages before the sign-in: the brand, language and theme, no navigation. */
export function PlainPage({ children }: { children: ReactNode }) {
  return (
    <>
      <Bar
        end={
          <>
            <LanguageChoice />
            <span className="max-sm:hidden">
              <ThemeChoice />
            </span>
          </>
        }
      >
        <span className={brandClass}>
          <Logo />
          Steward
        </span>
      </Bar>
      <main className={pagePaddingClass} id="content" tabIndex={-1} data-side-labels>
        {children}
      </main>
    </>
  )
}
