import { toPrintableText } from '@steward/bff/printable-text'
import {
  propertiesOf,
  type PlannedAction,
  type PlannedStep,
  type PlannedText,
  type RunCheck,
  type RunPlan,
} from '@steward/contracts'
import { detachedDisks, mayDestroyData } from './data-loss.ts'
import { textOf } from './session.ts'
import { shellWord } from './shell-word.ts'
import type { Translate } from './strings.ts'

/** Warnings come last, next to the question. */
export function formatPlan(plan: RunPlan, t: Translate): string[] {
  const { title, steps, checks, missing, busyWith, blocked } = plan
  const block = (text: string) => t('block', { text })
  const sections = [
    [textOf(title)],
    blocked ? [] : steps.flatMap(formatStep),
    checks.flatMap((check) => formatCheck(check, t)),
    missing.flatMap(({ path, privilege, command }) => [block(t('missing', { path, privilege })), `  ${command}`]),
    busyWith === null ? [] : [block(t('busy', { id: busyWith }))],
    blocked ? [] : formatImpact(plan, t),
  ]
  return sections.flatMap((lines) => (lines.length > 0 ? [...lines, ''] : []))
}

const shown = (value: string | null): string => toPrintableText(value ?? '–', 200)

function formatStep({ title, change, act }: PlannedStep, index: number): string[] {
  const changes = change.map(({ what, from, to }) => `${what}: ${shown(from)} → ${shown(to)}`)
  const details = changes.length > 0 ? changes : formatAct(act)
  return [`${String(index + 1).padStart(3)}. ${textOf(title)}`, ...details.map((line) => `       ${line}`)]
}

const withPlaceholders = (text: PlannedText): string =>
  [text]
    .flat()
    .map((part) => (typeof part === 'string' ? part : `<${'output' in part ? part.output : part.secret}>`))
    .join('')

function formatAct(act: PlannedAction): string[] {
  if (act.kind === 'shell') return [`${act.node}: ${act.command}`]
  if (act.kind === 'person') return [textOf(act.says)]
  if (act.kind !== 'pve') return []
  return [act.shell === null ? `${act.method} ${withPlaceholders(act.path)}` : withPlaceholders(act.shell)]
}

function formatCheck({ id, level, says, command, waysOut = [] }: RunCheck, t: Translate): string[] {
  if (level === 'ok') return []
  const vmid = /^(\d+)\//.exec(id)?.[1]
  const text = vmid === undefined ? textOf(says) : `[${vmid}] ${textOf(says)}`
  return [
    t(level, { text }),
    ...(command === undefined ? [] : [`  ${command}`]),
    ...waysOut.map((way) => `  → ${formatWayOut(way, t)}`),
  ]
}

function formatWayOut(way: NonNullable<RunCheck['waysOut']>[number], t: Translate): string {
  const label = textOf(way.label)
  if (way.kind === 'page') return t('way-page', { label })
  if (way.kind === 'field' && way.field !== null) return `${label}${t('colon')}${way.field}`
  if (!('runbook' in way)) return label
  const fields = Object.entries(propertiesOf(way.input)).map(
    ([name, value]) => `${name}=${typeof value === 'string' ? value : JSON.stringify(value)}`,
  )
  // A form's input is incomplete, and the help lists the rest.
  const words = [way.runbook, ...fields, ...(way.kind === 'form' ? ['--help'] : [])]
  return `${label}${t('colon')}steward run ${words.map(shellWord).join(' ')}`
}

const losses = new Set(['removed', 'overwritten', 'rolled-back', 'disk-deleted'])

/** A general sentence is only used for a loss or an outage that nothing else names. */
function formatImpact(plan: RunPlan, t: Translate): string[] {
  const { impact, rollback, declares } = plan
  const lines = detachedDisks(plan).map((disk) => t('detaches', disk))
  const { affected = [] } = impact
  const groups = [...new Set(affected.map(({ how }) => how))].filter((how) => how !== 'started')
  for (const how of groups) {
    const names = affected.flatMap((item) => (item.how === how ? item.name : []))
    lines.push(`${t(`affected-${how}`)}${t('colon')}${names.join(', ')}`)
  }
  if (impact.downtime !== 'none' && groups.length === 0 && !impact.says) lines.push(t(`downtime-${impact.downtime}`))
  if (mayDestroyData(plan) && !groups.some((how) => losses.has(how))) lines.push(t('data-loss'))
  return [...lines, ...[impact.says, rollback, declares].flatMap((message) => (message ? textOf(message) : []))]
}
