import { useId, useRef } from 'react'
import { useT } from '../../messages/index.ts'
import { translateRunMessage } from '../../runs/index.ts'
import { cx, StatusLabel } from '../../ui/index.ts'
import type { YamlError } from '@steward/runbooks/guest-document'

type Props = { text: string; wrong: readonly YamlError[]; onChange: (text: string) => void }

const maxShown = 20

/** A native text area with line numbers, so that every keyboard and screen reader works with it. */
export function YamlEditor({ text, wrong, onChange }: Props) {
  const t = useT()
  const id = useId()
  const area = useRef<HTMLTextAreaElement>(null)
  const lines = text.split('\n')
  const marked = new Set(wrong.map(({ line }) => line))
  const show = ({ offset }: YamlError) => {
    area.current?.focus()
    const end = text.indexOf('\n', offset)
    area.current?.setSelectionRange(offset, end < 0 ? text.length : end)
  }
  return (
    <>
      <div className="flex max-w-full overflow-hidden rounded-md border border-line-control bg-sheet py-2 font-mono text-sm leading-normal focus-within:border-accent focus-within:shadow-focus max-sm:text-lg">
        <div aria-hidden className="min-w-10 shrink-0 px-2 text-end text-ink-3 select-none">
          {lines.map((_, index) => (
            // oxlint-disable-next-line react/no-array-index-key -- a line has no name but its number
            <div key={index} className={cx(marked.has(index + 1) && 'bg-critical-fill font-semibold text-on-critical')}>
              {index + 1}
            </div>
          ))}
        </div>
        <textarea
          ref={area}
          aria-label={t('yaml:document')}
          aria-describedby={wrong.length > 0 ? id : undefined}
          aria-invalid={wrong.length > 0 || undefined}
          value={text}
          onChange={({ target }) => onChange(target.value)}
          rows={lines.length}
          wrap="off"
          spellCheck={false}
          autoCapitalize="off"
          autoCorrect="off"
          className="min-w-0 flex-1 resize-none overflow-x-auto overflow-y-hidden pe-2 outline-0 focus-visible:shadow-none"
        />
      </div>
      {wrong.length > 0 && (
        <ul id={id} className="grid gap-1.5 text-sm" aria-live="polite">
          {wrong.slice(0, maxShown).map((problem) => (
            <li key={`${problem.offset} ${JSON.stringify(problem.says)}`}>
              <StatusLabel mark="critical" tone="critical" wrap>
                <button type="button" className="link tap" onClick={() => show(problem)}>
                  {t('yaml:place', { line: problem.line, column: problem.column })}
                </button>{' '}
                {translateRunMessage(t, problem.says)}
              </StatusLabel>
            </li>
          ))}
          {wrong.length > maxShown && <li>{t('yaml:more', { count: wrong.length - maxShown })}</li>}
        </ul>
      )}
    </>
  )
}
