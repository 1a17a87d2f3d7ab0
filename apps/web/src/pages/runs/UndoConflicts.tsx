import type { RunReply } from '@steward/contracts'
import { useT } from '../../messages/index.ts'
import { translateRunMessage } from '../../runs/index.ts'
import { KeyValues, UntrustedText } from '../../ui/index.ts'

/**
 * Later changes that an undo would overwrite: the value after this run, the current one, and the one after the undo.
 */
export function UndoConflicts({ run }: { run: RunReply }) {
  const t = useT()
  const value = (text: string | null) =>
    text === null ? (
      <span className="text-ink-3">{t('run:sinceNone')}</span>
    ) : (
      <UntrustedText text={text} max={300} mono />
    )
  return (
    <ul className="grid gap-4">
      {run.changedSince.map(({ step, what, says, left, now, back }) => (
        <li key={`${step} ${what}`}>
          <h3 className="text-base font-medium">
            {what === null ? (
              translateRunMessage(t, run.steps.find(({ id }) => id === step)?.title ?? run.title)
            ) : (
              <UntrustedText text={what} max={100} />
            )}
          </h3>
          {says ? (
            <p className="text-sm text-ink-2">{translateRunMessage(t, says)}</p>
          ) : (
            <KeyValues
              rows={[
                { label: t('run:sinceLeft'), value: value(left) },
                { label: t('run:sinceNow'), value: value(now) },
                { label: t('run:sinceBack'), value: value(back) },
              ]}
            />
          )}
        </li>
      ))}
    </ul>
  )
}
