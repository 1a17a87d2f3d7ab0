import type { ApplicationPlan, RollbackCoverage } from '@steward/contracts'
import { useId } from 'react'
import { useT } from '../../messages/index.ts'
import { RadioField } from '../../ui/index.ts'

type Choice = ApplicationPlan['onFailure'] | 'auto'
type Props<Value extends Choice> = {
  label: string
  choices: readonly Value[]
  value: Value
  method: RollbackCoverage['method']
  mayRollBack: boolean
  disabled?: boolean
  onChange: (value: Value) => void
}

/** What happens if an update breaks the application. */
export function OnFailureChoice<Value extends Choice>(props: Props<Value>) {
  const { label, choices, value, method, mayRollBack, disabled = false, onChange } = props
  const t = useT()
  const id = useId()
  const labelOf = (choice: Choice) => t(`applications:onFailure-${choice}`)
  return (
    <div
      role="radiogroup"
      aria-labelledby={id}
      className={choices.length > 2 ? 'grid text-sm' : 'flex flex-wrap items-center gap-x-5 text-sm'}
    >
      <span id={id} className="font-medium wrap-anywhere max-sm:w-full">
        {label}
      </span>
      {choices.map((choice) => {
        const isImpossible = choice !== 'ask' && !mayRollBack
        return (
          <RadioField
            key={choice}
            name={id}
            label={labelOf(choice)}
            checked={choice === (mayRollBack ? value : 'ask')}
            disabled={disabled || isImpossible}
            aria-describedby={isImpossible ? `${id}why` : undefined}
            onChange={() => onChange(choice)}
          />
        )
      })}
      {!mayRollBack && (
        <span id={`${id}why`} className="text-xs text-ink-2">
          {t(method === 'backup' ? 'applications:neverFromBackup' : 'applications:neverOwnGuest')}
        </span>
      )}
    </div>
  )
}
