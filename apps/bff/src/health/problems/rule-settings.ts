import type { RuleRow, RuleSettings } from '@steward/contracts'
import { isRuleEnabled, rules, type AnyRule, type RuleOutcome, type UncheckedObject } from '@steward/diagnostics'
import { AppError } from '../../runtime/app-error.ts'

/** Throws unless the threshold is named `<rule>.<setting>` and is within the rule's own limits. */
export function refuseOddThreshold(name: string, value: number | null) {
  const cut = name.indexOf('.')
  const setting = rules.find(({ id }) => id === name.slice(0, cut))?.settings?.[name.slice(cut + 1)]
  if (!setting)
    throw new AppError('bad-input', `There is no threshold "${name}".`, {
      reason: { key: 'unknown-name', params: { name } },
      fields: { thresholds: name },
    })
  if (value !== null && !(value >= setting.min && value <= setting.max))
    throw new AppError('bad-input', `${name} must be from ${setting.min} to ${setting.max}.`, {
      reason: { key: 'out-of-range', params: { min: setting.min, max: setting.max } },
      fields: { [name]: `${setting.min} … ${setting.max}` },
    })
}

/** Applies changes to a record. A null value removes the key. */
export function withChanges<T>(
  held: Record<string, T>,
  change: Record<string, T | null> | undefined,
): Record<string, T> {
  const next = new Map(Object.entries(held))
  for (const [key, value] of Object.entries(change ?? {})) {
    if (value === null) next.delete(key)
    else next.set(key, value)
  }
  return Object.fromEntries(next)
}

/** The most unchecked objects to name: a thousand VMIDs help nobody, and every guest rule would send the same ones. */
const namedUnseen = 12

function groupsOf(unseen: readonly UncheckedObject[]): RuleRow['unseen'] {
  const groups = Map.groupBy(unseen, ({ part: input, missing }) => `${input} ${missing.reason} ${missing.message}`)
  return [...groups.values()].flatMap((group) => {
    const [first] = group
    if (!first) return []
    const keys = group.slice(0, namedUnseen).map(({ key }) => key)
    return [{ part: first.part, ...first.missing, count: group.length, keys }]
  })
}

export function ruleRow(rule: AnyRule, outcome: RuleOutcome | undefined, settings: RuleSettings): RuleRow {
  const state =
    outcome?.state ??
    (isRuleEnabled(rule, { switches: new Map(Object.entries(settings.switches)), profile: settings.profile })
      ? 'not-checked'
      : 'off')
  return {
    id: rule.id,
    area: rule.area,
    severity: rule.severity,
    state,
    findings: outcome?.state === 'found' ? outcome.findings.length : 0,
    needs: [...rule.needs],
    why:
      outcome?.state === 'not-checked'
        ? { part: outcome.part, ...outcome.missing }
        : outcome?.state === 'crashed'
          ? { part: '', reason: 'crashed', message: outcome.message }
          : null,
    unseen: outcome?.state === 'ok' || outcome?.state === 'found' ? groupsOf(outcome.unseen) : [],
    fix: rule.fix,
    learnMore: rule.learnMore ?? null,
    switchedByHand: rule.id in settings.switches,
    settings: Object.entries(rule.settings ?? {}).map(([name, setting]) => ({
      name,
      unit: setting.unit,
      value: settings.thresholds[`${rule.id}.${name}`] ?? setting[settings.profile],
      standard: setting[settings.profile],
      min: setting.min,
      max: setting.max,
    })),
  }
}
