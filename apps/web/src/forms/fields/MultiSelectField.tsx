import { CheckField, StatusLabel } from '../../ui/index.ts'
import type { FieldFrameProps } from './ChoiceField.tsx'
import type { Option } from './choices.ts'

type ManyProps = FieldFrameProps & {
  options: readonly Option[]
  chosen: readonly string[]
  onChange: (chosen: string[]) => void
}

export function MultiSelectField({ label, hint, error, options, chosen, onChange }: ManyProps) {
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
              onChange(target.checked ? [...chosen, value] : chosen.filter((option) => option !== value))
            }
          />
        ))}
      </div>
      {hint !== undefined && <p className="text-xs text-ink-3">{hint}</p>}
      {error !== undefined && (
        <StatusLabel mark="critical" tone="critical">
          {error}
        </StatusLabel>
      )}
    </fieldset>
  )
}
