import { lazy, Suspense } from 'react'
import type { InlineRunEditorProps } from '../forms/index.ts'
import { Loading, WithRunStrings } from '../ui/index.ts'

// The editor includes all forms.
const Editor = lazy(async () => ({ default: (await import('../forms/index.ts')).InlineRunEditor }))

/** The box in which something is added or edited without leaving the page. */
export function InlineRun({ title, ...editor }: InlineRunEditorProps & { title: string }) {
  const waiting = <Loading rows={3} />
  return (
    <div
      role="group"
      aria-label={title}
      className="my-2 grid grid-cols-1 gap-3 rounded-lg border border-line-2 bg-sheet p-4 max-sm:px-3"
    >
      <h3 className="text-sm font-semibold wrap-anywhere">{title}</h3>
      <WithRunStrings fallback={waiting}>
        <Suspense fallback={waiting}>
          <Editor {...editor} />
        </Suspense>
      </WithRunStrings>
    </div>
  )
}
