import { CheckField, State } from '../../ui/index.ts'
import type { Frame } from './ChoiceField.tsx'
import type { Option } from './choices.ts'

type ManyProps = Frame & { options: readonly Option[]; chosen: readonly string[]; onChange: (chosen: string[]) => void }

export function ManyField({ label, hint, error, options, chosen, onChange }: ManyProps) {
  return (
    <fieldset className="m-0 border-0 p-0">
      <legend className="text-sm font-medium">{label}</legend>
      <div className="max-h-72 overflow-y-auto">
        {options.map(({ value, label: name }) => (
          <CheckField
            key={value}
            label={name}
            checked={chosen.includes(value)}
            onChange={({ target }) =>
              onChange(target.checked ? [...chosen, value] : chosen.filter((one) => one !== value))
            }
          />
        ))}
      </div>
      {hint !== undefined && <p className="text-xs text-ink-3">{hint}</p>}
      {error !== undefined && (
        <State mark="critical" tone="critical">
          {error}
        </State>
      )}
    </fieldset>
  )
}
