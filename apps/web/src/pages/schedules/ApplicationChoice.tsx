import { useT } from '../../messages/index.ts'
import { CheckField, sanitizeInlineName } from '../../ui/index.ts'
import { type Draft, toggled } from './draft.ts'

/** `offered`: the names of the applications in the chosen guests. */
type Props = { names: Draft['applications']; offered: readonly string[]; onChange: (change: Partial<Draft>) => void }

export function ApplicationChoice({ names, offered, onChange }: Props) {
  const t = useT()
  // A chosen application that no longer exists stays in the list, so that it can be taken out.
  const shown = [...new Set([...(names ?? []), ...offered])].toSorted()
  return (
    <fieldset className="grid grid-cols-1">
      <legend className="pb-1.25 text-sm font-medium">{t('applications:title')}</legend>
      <CheckField
        label={t('applications:all')}
        checked={names === null}
        onChange={({ target }) => onChange({ applications: target.checked ? null : shown })}
      />
      <div className="grid grid-cols-2 gap-x-4 wrap-anywhere md:grid-cols-3">
        {shown.map((name) => (
          <CheckField
            key={name}
            label={sanitizeInlineName(name, 63)}
            checked={names?.includes(name) ?? true}
            onChange={() => onChange({ applications: toggled(names ?? shown, name) })}
          />
        ))}
      </div>
      {shown.length === 0 && <p className="text-sm text-ink-2">{t('applications:noneToSchedule')}</p>}
    </fieldset>
  )
}
