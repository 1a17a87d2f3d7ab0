import { CheckField } from '../../ui/index.ts'
import type { FieldFrameProps } from './ChoiceField.tsx'

type Props = Omit<FieldFrameProps, 'error'> & { checked: boolean; onChange: (isOn: boolean) => void }

export function SwitchField({ label, hint, checked, onChange }: Props) {
  return (
    <div>
      <CheckField label={label} checked={checked} onChange={({ target }) => onChange(target.checked)} />
      {hint !== undefined && <p className="ps-7 text-xs text-ink-3">{hint}</p>}
    </div>
  )
}
