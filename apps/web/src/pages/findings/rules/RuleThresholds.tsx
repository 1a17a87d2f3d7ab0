import type { RuleRow, RuleSetting } from '@steward/contracts'
import { useState } from 'react'
import { useSubmit } from '../../../api/index.ts'
import { FormError, thresholdLabel } from '../../../cluster/index.ts'
import { type T, useT } from '../../../messages/index.ts'
import { Button, TextField } from '../../../ui/index.ts'
import { useRuleChange } from './use-rule-change.ts'

/** Shows a rule's thresholds. Administrators can change and reset them. */
export function RuleThresholds({ rule }: { rule: RuleRow }) {
  const t = useT()
  const [open, setOpen] = useState(false)
  const change = useRuleChange()
  const labels = rule.settings.map((setting) => `${thresholdLabel(t, setting.name)} ${sayUnit(t, setting)}`).join(' · ')
  return (
    <div className="text-xs">
      <span className="text-ink-2">
        {t('findings:thresholds')}: {labels}
      </span>{' '}
      {change.allowed && (
        <Button variant="quiet" size="small" onClick={() => setOpen(!open)} aria-expanded={open}>
          {t(open ? 'findings:closeThresholds' : 'findings:changeThresholds')}
        </Button>
      )}
      {open && rule.settings.map((setting) => <Threshold key={setting.name} rule={rule.id} setting={setting} />)}
    </div>
  )
}

function Threshold({ rule, setting }: { rule: string; setting: RuleSetting }) {
  const t = useT()
  const change = useRuleChange()
  const [text, setText] = useState(String(setting.value))
  const key = `${rule}.${setting.name}`
  const saving = useSubmit(() => change({ thresholds: { [key]: Number(text) } }))
  const back = useSubmit(async () => {
    await change({ thresholds: { [key]: null } })
    setText(String(setting.standard))
  })
  return (
    <div className="grid content-start gap-4 max-w-120">
      <TextField
        label={thresholdLabel(t, setting.name)}
        hint={t('findings:thresholdRange', {
          min: setting.min,
          max: setting.max,
          standard: sayUnit(t, { unit: setting.unit, value: setting.standard }),
        })}
        type="number"
        inputMode="decimal"
        min={setting.min}
        max={setting.max}
        step="any"
        value={text}
        onChange={({ target }) => setText(target.value)}
      />
      <div className="flex flex-wrap items-center gap-2">
        <Button onClick={saving.run} busy={saving.busy}>
          {t('findings:save')}
        </Button>
        {setting.value !== setting.standard && (
          <Button onClick={back.run} busy={back.busy}>
            {t('findings:standard')}
          </Button>
        )}
      </div>
      <FormError error={saving.error ?? back.error} />
    </div>
  )
}

const units = ['percent', 'days', 'hours', 'minutes', 'seconds', 'count', 'ratio'] as const

function sayUnit(t: T, { unit, value }: Pick<RuleSetting, 'unit' | 'value'>): string {
  const known = units.find((name) => name === unit)
  return known ? t(`findings:unit-${known}`, { value }) : `${value} ${unit}`
}
