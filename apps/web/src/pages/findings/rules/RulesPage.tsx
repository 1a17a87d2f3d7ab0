import type { RuleRow, RulesReply } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { apiQuery, useSubmit } from '../../../api/index.ts'
import { FormError, ruleInputLabel, translateRuleString, useClusterId, QueryBoundary } from '../../../cluster/index.ts'
import { formatClock } from '../../../format/index.ts'
import { useT } from '../../../messages/index.ts'
import {
  TextAreaField,
  Button,
  type StatusIconName,
  PageHead,
  UntrustedText,
  WithRuleStrings,
  Section,
  Segmented,
  StatusLabel,
  saveAs,
} from '../../../ui/index.ts'
import { areaLabel } from '../FindingsPage.tsx'
import { RuleThresholds } from './RuleThresholds.tsx'
import { useRuleChange } from './use-rule-change.ts'

const marks: Record<RuleRow['state'], StatusIconName> = {
  ok: 'ok',
  found: 'warn',
  'not-checked': 'unknown',
  crashed: 'critical',
  off: 'off',
}

/** Every rule, what it needs, and whether it can run here. */
export function RulesPage() {
  return (
    <WithRuleStrings rows={8}>
      <Rules />
    </WithRuleStrings>
  )
}

function Rules() {
  const t = useT()
  const cluster = useClusterId()
  const query = useQuery({ ...apiQuery('listRules', { params: { cluster } }), refetchInterval: 15_000 })
  if (query.error || !query.data) return <QueryBoundary query={query} rows={8} />
  const { rules, checkedAt } = query.data
  const count = (...states: RuleRow['state'][]) => rules.filter((rule) => states.includes(rule.state)).length
  const areas = [...new Set(rules.map((rule) => rule.area))]
  return (
    <>
      <PageHead
        title={t('findings:rulesTitle')}
        lead={`${t('findings:rulesLead', { ok: count('ok'), found: count('found'), unchecked: count('not-checked', 'crashed'), off: count('off') })}${checkedAt === null ? '' : ` · ${t('findings:checkedAt', { time: formatClock(checkedAt, true) })}`}`}
      />
      <Choices reply={query.data} />
      {areas.map((area) => (
        <AreaRules key={area} area={area} rules={rules.filter((rule) => rule.area === area)} />
      ))}
    </>
  )
}

/** The rules of one area, collapsed unless one of them needs attention. */
function AreaRules({ area, rules }: { area: string; rules: readonly RuleRow[] }) {
  const t = useT()
  const odd = rules.filter((rule) => rule.state !== 'ok' && rule.state !== 'off')
  const [open, setOpen] = useState(odd.length > 0)
  const found = rules.reduce((sum, rule) => sum + (rule.state === 'found' ? rule.findings : 0), 0)
  return (
    <Section label={<span className="inline-block first-letter:uppercase">{areaLabel(t, area)}</span>}>
      <div className="flex flex-wrap items-center gap-2">
        <Button variant="quiet" size="small" onClick={() => setOpen(!open)} aria-expanded={open}>
          {t('findings:rulesIn', { count: rules.length })}
        </Button>
        <span className="text-sm text-ink-2">
          {t(found > 0 ? 'findings:rule-found' : 'findings:rule-ok', { count: found })}
        </span>
      </div>
      {open && (
        <ul className="mt-4">
          {rules.map((rule) => (
            <RuleLine key={rule.id} rule={rule} />
          ))}
        </ul>
      )}
    </Section>
  )
}

function RuleLine({ rule }: { rule: RuleRow }) {
  const t = useT()
  const change = useRuleChange()
  const switching = useSubmit(() => change({ switches: { [rule.id]: rule.state === 'off' } }))
  const word =
    rule.state === 'found' ? t('findings:rule-found', { count: rule.findings }) : t(`findings:rule-${rule.state}`)
  return (
    <li className="grid grid-cols-[minmax(0,1fr)_auto] items-start gap-x-6 gap-y-2 border-t border-line py-3 max-sm:items-center sm:grid-cols-[minmax(0,1fr)_12rem_auto]">
      <div className="max-sm:col-span-full">
        <p className="font-medium">{translateRuleString(t, rule.id, 'title')}</p>
        <p className="text-xs text-ink-3">
          <code>{rule.id}</code> ·{' '}
          {t('findings:needs', { parts: rule.needs.map((inputName) => ruleInputLabel(t, inputName)).join(t('comma')) })}
        </p>
        {rule.why && (
          <p className="text-sm text-ink-2">
            {sayWhy(t, rule.why.reason)} <UntrustedText text={rule.why.message} max={200} mono />
          </p>
        )}
        {rule.unseen.map((group) => (
          <p key={`${group.part} ${group.reason} ${group.message}`} className="text-sm text-ink-2">
            {t('findings:partly', { count: group.count })} · {sayWhy(t, group.reason)} ·{' '}
            <UntrustedText text={`${group.keys.join(', ')}${group.count > group.keys.length ? ', …' : ''}`} max={120} />
          </p>
        ))}
        {rule.settings.length > 0 && <RuleThresholds rule={rule} />}
        <FormError error={switching.error} />
      </div>
      <StatusLabel mark={marks[rule.state]}>{word}</StatusLabel>
      {change.allowed && (
        <Button onClick={switching.run} busy={switching.busy}>
          {t(rule.state === 'off' ? 'findings:switchOn' : 'findings:switchOff')}
        </Button>
      )}
    </li>
  )
}

const reasons = ['not-read-yet', 'no-right', 'read-failed', 'not-in-this-version', 'crashed'] as const
function sayWhy(t: ReturnType<typeof useT>, reason: string): string {
  const known = reasons.find((name) => name === reason)
  return known ? t(`findings:why-${known}`) : reason
}

function Choices({ reply }: { reply: RulesReply }) {
  const t = useT()
  const change = useRuleChange()
  const [ignores, setIgnores] = useState(reply.settings.ignores.join('\n'))
  const profile = useSubmit((next: 'home' | 'production') => change({ profile: next }))
  const saving = useSubmit(() =>
    change({
      ignores: ignores
        .split('\n')
        .map((line) => line.trim())
        .filter((line) => line !== ''),
    }),
  )
  if (!change.allowed) return null
  return (
    <Section label={t('findings:profile')} small={t('findings:profileHint')}>
      <div className="grid content-start gap-4 max-w-120">
        <Segmented
          label={t('findings:profile')}
          value={reply.settings.profile}
          onChange={profile.run}
          options={[
            { value: 'home', label: t('findings:profile-home') },
            { value: 'production', label: t('findings:profile-production') },
          ]}
        />
        <TextAreaField
          label={t('findings:ignores')}
          hint={t('findings:ignoresHint')}
          mono
          rows={4}
          value={ignores}
          onChange={({ target }) => setIgnores(target.value)}
        />
        <div className="flex flex-wrap items-center gap-2">
          <Button onClick={saving.run} busy={saving.busy}>
            {t('findings:save')}
          </Button>
          <Button onClick={() => saveAs('steward-rules.json', JSON.stringify(reply.settings, null, 2))}>
            {t('findings:exportChoices')}
          </Button>
        </div>
        <FormError error={profile.error ?? saving.error} />
      </div>
    </Section>
  )
}
