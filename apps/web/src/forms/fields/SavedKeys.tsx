import type { RememberedChoices } from '@steward/contracts'
import { useSubmit } from '../../api/index.ts'
import { FormError, useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { Button, CheckField, sanitizeInlineName } from '../../ui/index.ts'
import { changeChoices } from './remembered-choices.ts'

type Props = { saved: RememberedChoices['keys']; chosen: readonly string[]; onChange: (chosen: string[]) => void }

/** The keys that the user has given to earlier guests. A tick adds one to the field, or removes it. */
export function SavedKeys({ saved, ...rest }: Props) {
  const t = useT()
  return (
    <fieldset className="m-0 min-w-0 border-0 p-0">
      <legend className="text-sm font-medium">{t('run:keysSaved')}</legend>
      {saved.map(({ line }) => (
        <SavedKey key={line} line={line} {...rest} />
      ))}
    </fieldset>
  )
}

function SavedKey({ line, chosen, onChange }: Omit<Props, 'saved'> & { line: string }) {
  const t = useT()
  const cluster = useClusterId()
  const forget = useSubmit(() => changeChoices(cluster, { forgetKey: line }))
  const [, type = '', data = '', comment = ''] = /(\S+)\s+(AAAA\S+)\s*(.*)/.exec(line) ?? []
  const name = sanitizeInlineName(comment || type, 60)
  return (
    <>
      <div className="flex items-center justify-between gap-3 wrap-anywhere">
        <CheckField
          label={
            <>
              {name} <span className="font-mono text-xs text-ink-3">…{data.slice(-8)}</span>
            </>
          }
          checked={chosen.includes(line)}
          onChange={({ target }) => onChange(target.checked ? [...chosen, line] : chosen.filter((key) => key !== line))}
        />
        <Button size="small" variant="quiet" busy={forget.busy} onClick={() => forget.run()}>
          {t('run:keysForget')} <span className="sr-only">{name}</span>
        </Button>
      </div>
      <FormError error={forget.error} />
    </>
  )
}
